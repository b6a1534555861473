package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each operation through each member, whatever a diagnosis would advise. Host a has left the
 * real cluster before that cluster's newest write, and has a history of its own.
 */
// Takes about 60 s: with all rounds, it runs 768 cases.
@Tag("rounds")
@NullUnmarked
@Tag("simulation")
class AnyCommandTest {
  private static final Duration SETTLING = Duration.ofSeconds(15);

  /** The origin of the data on the host a. */
  enum Origin {
    EMPTIED,
    EMPTIED_WITH_THE_OLD_IDS,
    FORCED,
    RESTORED_BY_HAND
  }

  enum Verb {
    REMOVE,
    ADD,
    REPLACE,
    RESTORE
  }

  /** Which of the two clusters run. */
  enum Running {
    BOTH,
    ONLY_A,
    ONLY_THE_REAL_ONE,
    NONE
  }

  record Case(
      Origin origin, int writes, Running running, Verb verb, String through, String target) {}

  private final World world = new World(new Random(0), 100, Set.of());
  private final ModelPlatform platform = new ModelPlatform(world);
  private final List<Machine> machines = new ArrayList<>();
  @TempDir Path folder;
  private int runs;

  static Stream<Case> cases() {
    List<Case> all = new ArrayList<>();
    for (Origin origin : Origin.values()) {
      for (int writes : List.of(0, 1, 9)) {
        for (Running running : Running.values()) {
          for (Verb verb : Verb.values()) {
            Stream.of("ab", "ac", "ba", "bc")
                .forEach(pair ->
                    all.add(
                        new Case(
                            origin,
                            writes,
                            running,
                            verb,
                            pair.substring(0, 1),
                            pair.substring(1))));
          }
        }
      }
    }
    Collections.shuffle(all, new Random(1));
    return all.stream().limit(Boolean.getBoolean("allRounds") ? all.size() : 60);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void anyOperation_besideASecondCluster_leavesTheRealOneItsDataAndQuorum(Case typed) {
    split(typed.origin(), typed.writes(), typed.running());
    Data real = world.machine("b").data;
    Data own = world.machine("a").data;
    boolean served = world.etcd().taking().contains(real.life());

    Operator.Ended ended = run(typed.verb(), typed.through(), typed.target(), Optional.empty());

    assertThat(world.violations()).noneMatch(violation -> violation.contains("model failed"));
    for (Machine machine : machines.subList(1, 3)) {
      assertThat(machine.fenced).as("%s after %s", machine, ended).isFalse();
      assertThat(machine.data.agreed().keys()).containsAllEntriesOf(real.agreed().keys());
    }
    assertThat(world.etcd().taking().contains(real.life())).isEqualTo(served);
    if (own.agreed().revision() > real.agreed().revision()) {
      assertThat(world.machine("a").data.agreed().keys()).containsAllEntriesOf(own.agreed().keys());
      assertThat(world.machine("a").fenced).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource(Origin.class)
  void replace_namesTheMemberThatHasLeft_makesTheRealClusterWhole(Origin origin) {
    split(origin, 1, Running.ONLY_THE_REAL_ONE);
    world.heal();
    int real = world.machine("b").data.life();

    assertDone(run(Verb.REPLACE, "b", "a", Optional.empty()));

    assertThat(machines).allMatch(machine -> machine.serves && machine.data.life() == real);
  }

  @Test
  void add_toAForcedCluster_isRefusedUntilAPersonNamesTheSide() {
    split(Origin.FORCED, 9, Running.ONLY_A);
    world.heal();

    assertThat(run(Verb.ADD, "a", "b", Optional.empty()).toString()).contains("TWO_CLUSTERS");
    assertThat(run(Verb.ADD, "a", "b", Optional.of("c")).toString()).contains("TWO_CLUSTERS");
    assertDone(run(Verb.ADD, "a", "b", Optional.of("a")));

    assertThat(world.machine("b").data.life()).isEqualTo(world.machine("a").data.life());
  }

  @Test
  void add_oldMajorityReturnsAfterARecordedRestore_needsNoFurtherWord() {
    found("a", "b", "c");
    machines
        .subList(1, 3)
        .forEach(machine -> {
          world.etcd().stop(machine);
          machine.on = false;
        });
    world.scheduler().pass(SETTLING);
    assertDone(
        run(book ->
            book.step(
                "restore",
                Operator.restorer(world, platform, "a").lost("b", "c").fromOwnData().build())));
    machines.forEach(machine -> machine.on = true);

    assertThat(run(Verb.RESTORE, "a", "b", Optional.of("b")).toString())
        .contains("You keep the cluster of b");

    assertDone(run(Verb.ADD, "a", "b", Optional.empty()));

    assertThat(world.machine("a").data.agreed().voters()).hasSize(2);
  }

  @Test
  void planAfter_anotherVoterIsDown_refusesBeforeTheRemoval() {
    found("a", "b", "c", "d", "e");
    world.etcd().stop(world.machine("e"));

    assertThat(refusalsOfReplacing("c")).singleElement().asString().contains("Voter e");
    assertThat(refusalsOfReplacing("c", "e")).isEmpty();
  }

  @Test
  void planAfter_hostDoesNotReachAVoter_refusesBeforeTheRemoval() {
    found("a", "b", "c");
    world.cut("b", "c");

    assertThat(refusalsOfReplacing("c"))
        .extracting(Refusal::code)
        .containsExactly(Code.PEER_CONNECTION_FAILED);
    world.heal();
    assertThat(refusalsOfReplacing("c")).isEmpty();
  }

  private List<Refusal> refusalsOfReplacing(String... names) {
    MemberRetirer.Builder removal = MemberRetirer.on(Operator.etcd(world, "a"), platform);
    Stream.of(names).forEach(name -> removal.remove(name, world.machine(name).peerUrl()));
    AtomicReference<Plan> plan = new AtomicReference<>();
    world
        .scheduler()
        .run(
            new Program("plan"),
            () ->
                plan.set(
                    Operator.expander(world, platform, "a", List.of(names))
                        .planAfter(
                            removal.build(),
                            RunContext.builder()
                                .clock(world.scheduler())
                                .listener(EventListener.NONE)
                                .build())));
    // A change of masters fences the host between the removal and the growth.
    return plan.get().refusals().stream()
        .filter(refusal -> refusal.code() != Code.MEMBER_ALREADY_THERE)
        .toList();
  }

  private void found(String... names) {
    world.faults().calm();
    Stream.of(names).map(world::machine).forEach(machines::add);
    world.etcd().found(machines);
    world.scheduler().pass(SETTLING);
    world.write(machines.get(0));
  }

  private void split(Origin origin, int writes, Running running) {
    found("a", "b", "c");
    Machine a = machines.get(0);
    world.etcd().stop(a);
    world.cut("a", "b");
    world.cut("a", "c");
    Data forced = world.etcd().forced(a.data);
    Agreed empty = new Agreed(1, new TreeMap<>(), forced.agreed().members(), Set.of());
    a.replace(
        switch (origin) {
          case EMPTIED -> world.etcd().restored(empty, a, 0);
          case EMPTIED_WITH_THE_OLD_IDS ->
              new Data(forced.cluster(), forced.life(), forced.member(), 1, 1, empty);
          case FORCED -> forced;
          case RESTORED_BY_HAND -> world.etcd().restored(forced.agreed(), a, 0);
        });
    world.etcd().start(a);
    world.scheduler().pass(SETTLING);
    IntStream.range(0, 3).forEach(any -> world.write(machines.get(1)));
    IntStream.range(0, writes).forEach(any -> world.write(a));
    if (running == Running.ONLY_THE_REAL_ONE || running == Running.NONE) {
      world.etcd().stop(a);
    }
    if (running == Running.ONLY_A || running == Running.NONE) {
      machines.subList(1, 3).forEach(world.etcd()::stop);
    }
  }

  private Operator.Ended run(Verb verb, String through, String target, Optional<String> keep) {
    URI url = world.machine(target).peerUrl();
    MemberRetirer.Builder retirer = MemberRetirer.on(Operator.etcd(world, through), platform);
    machines.stream()
        .map(Machine::name)
        .filter(name -> !name.equals(target))
        .forEach(name -> retirer.hostOf(name, world.host(name)));
    if (verb != Verb.RESTORE) {
      keep.ifPresent(retirer::keepClusterOf);
    }
    if (verb == Verb.REMOVE || verb == Verb.REPLACE) {
      retirer.remove(target, url, world.host(target));
    } else {
      retirer.fenceIfUnlisted(target, url, world.host(target));
    }
    return run(book -> {
      if (verb == Verb.RESTORE) {
        book.step("restore", restorer(through, keep));
      }
      book.step("retire", results -> retirer.build());
      if (verb != Verb.REMOVE) {
        book.step("grow", results -> Operator.expander(world, platform, through, List.of(target)));
      }
    });
  }

  private QuorumRestorer restorer(String on, Optional<String> keep) {
    QuorumRestorerBuilder restorer =
        Operator.restorer(world, platform, on).fromOwnData().requireDamage();
    machines.stream()
        .filter(machine -> !machine.name().equals(on))
        .forEach(machine ->
            restorer
                .memberHost(machine.name(), world.host(machine.name()))
                .memberAt(machine.name(), new Master(machine.name(), machine.address())));
    keep.ifPresent(restorer::keepClusterOf);
    return restorer.build();
  }

  private Operator.Ended run(Consumer<Runbook.Builder> steps) {
    Path journals = folder.resolve("run-" + runs++);
    assertThat(journals.toFile().mkdir()).isTrue();
    return new Operator(world, steps, () -> {}, journals).run(new Program("typed"));
  }

  private static void assertDone(Operator.Ended ended) {
    assertThat(ended.isDone()).as("%s", ended).isTrue();
  }
}
