package io.clusterrecovery;

import static io.clusterrecovery.RecoveryOrder.GROWTH_LAST;
import static io.clusterrecovery.StagedWorld.API;
import static io.clusterrecovery.StagedWorld.BACKUP;
import static io.clusterrecovery.StagedWorld.BALANCER;
import static io.clusterrecovery.StagedWorld.CLEANING;
import static io.clusterrecovery.StagedWorld.DNS;
import static io.clusterrecovery.StagedWorld.DNS_WAIT;
import static io.clusterrecovery.StagedWorld.NODES;
import static io.clusterrecovery.StagedWorld.REGISTRATION;
import static io.clusterrecovery.StagedWorld.RELEASE;
import static io.clusterrecovery.StagedWorld.RESTORE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of a recovery that starts early, and how far it gets when a step fails. */
class ServiceFirstTest {
  /** The order of the releases that wrote no names into the journal. */
  private static final List<String> RELEASED =
      List.of(
          RESTORE,
          DNS,
          RELEASE,
          API,
          "forget lost masters",
          "approve certificate requests",
          NODES,
          DNS_WAIT,
          REGISTRATION,
          "grow etcd",
          BALANCER,
          "redeploy operators",
          CLEANING,
          BACKUP);

  @TempDir Path folder;
  private final StagedWorld world = new StagedWorld();

  static Stream<Arguments> eachStep() {
    return Stream.of(GROWTH_LAST, RecoveryOrder.GROWTH_BEFORE_BALANCER, RecoveryOrder.ONE_BY_ONE)
        .flatMap(order ->
            new StagedWorld()
                .recovery(order).build().runbook("r").build().plan().names().stream()
                    .map(step -> Arguments.of(order, step)));
  }

  @ParameterizedTest
  @MethodSource("eachStep")
  void run_oneStepFails_getsAsFarAsItCan_andAResumeFinishes(RecoveryOrder order, String step) {
    Runbook book = book(world.recovery(order).delayTargetsIf(masters -> Optional.empty()));
    RunbookPlan plan = book.plan();
    List<String> names = plan.names();
    assertThat(names)
        .startsWith(RESTORE, DNS, RELEASE, REGISTRATION, API)
        .endsWith(CLEANING, BACKUP, BALANCER);
    world.broken.add(step);

    Report report = book.run(plan);

    int end =
        switch (step) {
          case DNS -> names.indexOf(DNS_WAIT);
          case REGISTRATION -> names.indexOf(BALANCER);
          case "redeploy operators", CLEANING, BACKUP -> names.size();
          default -> names.indexOf(step);
        };
    assertThat(world.done)
        .containsExactlyElementsOf(
            names.stream().limit(end).filter(name -> !name.equals(step)).toList());
    assertScreenIsTrue(report, step, names);
    world.broken.clear();
    assertThat(book.resume().orThrow().remaining()).isEmpty();
    assertThat(world.done).containsExactlyInAnyOrderElementsOf(names);
  }

  private void assertScreenIsTrue(Report report, String failed, List<String> names) {
    String screen = report.summary().replaceAll("\\s+", " ");
    assertThat(screen).contains(failed + " is broken.").doesNotContain("unknown result");
    assertThat(screen.contains("nothing was changed")).isEqualTo(world.done.isEmpty());
    assertThat(report.outcome() == Outcome.DONE).isEqualTo(failed.equals(CLEANING));
    if (!world.done.isEmpty() && !failed.equals(CLEANING)) {
      assertThat(report.summary().lines())
          .element(1)
          .isEqualTo(failed.equals(RELEASE) ? "Not released." : "Released.");
      assertThat(screen)
          .contains(
              world.done.stream()
                  .filter(name -> !name.equals(DNS_WAIT))
                  .map(name -> name + " (1 change)")
                  .collect(Collectors.joining("; ", "Changed so far: ", ".")),
              names.stream()
                  .filter(name -> !world.done.contains(name))
                  .collect(Collectors.joining("; ", "not done: ", ".")));
    }
  }

  @Test
  void run_newMasterRunsAnApiServerDuringTheHold_changesDnsAfterTheRelease() {
    world.withApiServer.add("c");

    book(world.recovery(GROWTH_LAST)).run().orThrow();

    assertThat(world.done).containsSubsequence(RESTORE, RELEASE, DNS, API);
  }

  @Test
  void run_cloudFailsOnlyAtFirst_succeeds_andRegistersBeforeTheNodes() {
    world.broken.addAll(List.of(DNS, REGISTRATION));
    Runbook book =
        book(
            world
                .recovery(GROWTH_LAST)
                .after(
                    RecoveryPart.API,
                    "mend",
                    found -> {
                      world.broken.clear();
                      return world.step("mend");
                    }));

    book.run(book.plan()).orThrow();

    assertThat(world.done).containsSubsequence(API, REGISTRATION, NODES, DNS, DNS_WAIT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void run_targetIsUnsafeOrUnknown_registersItAfterTheGrowth(boolean unknown) {
    book(world
            .recovery(GROWTH_LAST)
            .delayTargetsIf(masters -> {
              if (unknown) {
                throw new IllegalStateException("no answer");
              }
              return Optional.of("c has other data.");
            }))
        .run()
        .orThrow();

    assertThat(world.done).containsSubsequence("grow etcd", REGISTRATION, BALANCER);
  }

  @ParameterizedTest
  @CsvSource({"host, " + RELEASE, "cloud, " + NODES})
  void resume_somethingHasFailedDuringTheHold_releasesFirst(String away, String last) {
    Runbook book = book(world.recovery(GROWTH_LAST));
    world.broken.add(RELEASE);
    book.run(book.plan());
    world.broken.clear();
    world.unreadable.add(away);

    assertThat(book.resume().failure()).hasMessageContaining("The " + away + " is away.");
    assertThat(world.done).contains(RELEASE).last().isEqualTo(last);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "cloud"})
  void run_somethingHasFailedBeforehand_changesNothing(String away) {
    world.unreadable.add(away);

    assertThat(book(world.recovery(GROWTH_LAST)).run().outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(world.done).isEmpty();
  }

  @Test
  void run_submissionFails_theConsoleSaysWhyTheRunGoesOn() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    world.broken.add(DNS);

    world
        .recovery(GROWTH_LAST)
        .build()
        .runbook("r")
        .listener(ConsoleProgress.to(new PrintStream(screen, true, UTF_8)))
        .build()
        .run();

    assertThat(screen.toString(UTF_8).replaceAll("\\s+", " "))
        .containsSubsequence(
            "comes back to 'correct DNS': correct DNS is broken.",
            API + ": DONE",
            DNS + ": REFUSED");
  }

  @Test
  void run_submissionIsNotConfirmed_stops() {
    world
        .recovery(GROWTH_LAST)
        .build()
        .runbook("r")
        .confirming((step, change) -> !step.equals(DNS))
        .build()
        .run();

    assertThat(world.done).containsExactly(RESTORE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resume_runBeganInAnotherOrder_keepsIt(boolean byEarlierRelease) {
    Runbook book = book(world.recovery(GROWTH_LAST));
    RunbookPlan plan = sorted(book.plan(), RELEASED);
    if (byEarlierRelease) {
      try (Journal journal = Journal.open(folder.resolve("journal"), Clock.system())) {
        journal.append(JournalEntry.Kind.RUN, "r", RunId.startingAt(Instant.EPOCH).value());
        journal.append(JournalEntry.Kind.VALUE, "order", "early");
        journal.append(JournalEntry.Kind.VALUE, Attempts.ACCEPTED, plan.toJson());
      }
    } else {
      world.broken.add(RELEASE);
      book.run(plan);
      world.broken.clear();
    }

    book.resume().orThrow();

    assertThat(world.done).containsExactlyElementsOf(RELEASED);
  }

  @Test
  void run_planHasAStepBeforeItsNeed_isRefused() {
    Runbook book = book(world.recovery(GROWTH_LAST));
    List<String> names = new ArrayList<>(RELEASED);
    Collections.swap(names, names.indexOf(RELEASE), names.indexOf(REGISTRATION));

    assertThatThrownBy(() -> book.run(sorted(book.plan(), names)))
        .hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED);
  }

  @Test
  void plan_ownSteps_keepTheLoadBalancerBeforeThem_unlessTheyHaveOtherNeeds() {
    assertThat(book(withOwn(RecoveryPart.BALANCER)).plan().names())
        .containsSequence(BALANCER, "own", "grow etcd");
    assertThat(book(withOwn(RecoveryPart.BACKUP)).plan().names()).endsWith(BACKUP, BALANCER, "own");
    assertThat(book(withOwn(RecoveryPart.BACKUP).needs("own", RecoveryPart.GROWTH)).plan().names())
        .endsWith(BACKUP, "own", BALANCER);
  }

  @Test
  void build_stepsNeedEachOther_isRefused() {
    assertThatThrownBy(() -> book(withOwn(RecoveryPart.API).needs("own", RecoveryPart.GROWTH)))
        .hasMessageContaining("need each other: [own");
  }

  private LostMastersRecoveryBuilder<Boolean> withOwn(RecoveryPart after) {
    return world.recovery(GROWTH_LAST).after(after, "own", found -> world.step("own"));
  }

  private static RunbookPlan sorted(RunbookPlan plan, List<String> names) {
    return new RunbookPlan(
        plan.runbook(),
        names.stream().map(name -> plan.steps().get(plan.names().indexOf(name))).toList());
  }

  private Runbook book(LostMastersRecoveryBuilder<Boolean> recovery) {
    return recovery.build().runbook("r").journal(folder.resolve("journal")).build();
  }
}
