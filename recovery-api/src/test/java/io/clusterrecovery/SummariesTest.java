package io.clusterrecovery;

import static io.clusterrecovery.TestStep.following;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Skipped;
import io.clusterrecovery.internal.shared.plan.SdkSteps;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The short forms of a plan and of a report. */
class SummariesTest {
  private static final RecoveryStep<Boolean> RESTORE =
      following(
          plan()
              .warn("Keep m1 off.")
              .fact("would be lost", "pods: 1 created")
              .fact("would be lost", "created pods shop/web")
              .change(Change.of("a", "move the data", "m0", "/var/old", "/var/new"))
              .change(Change.of("b", "restart the API", "m0", "old", "new").withoutUndo())
              .vouched("m1 is off")
              .forced("acceptAge()")
              .remains("Wipe m1."));

  private final Runbook.Builder book = Runbook.named("night").clock(new ManualClock());

  @Test
  void planSummary_withLaterSteps_hasAllThatIsAtStakeAndNoPaths() {
    book.step("restore quorum", RESTORE);
    later("wait", "wait until m3, m4 are Ready");
    later("balance", "wait for m3, and deregister m1");

    assertThat(SdkSteps.mark(book).build().plan().summary().replaceFirst(", planned by .*", ""))
        .isEqualTo(
            """
            Runbook 'night'
              lost     pods: 1 will disappear
              no undo  restart the API on m0
              you say  m1 is off
              forced   acceptAge()
             1. restore quorum: 2 changes on m0
             2. wait: wait until m3, m4 are Ready
             3. balance: wait for m3, and deregister m1
            What remains to do:
              - Wipe m1.
            WARNING: Keep m1 off.\
            """);
  }

  @Test
  void planSummary_recordsAndTargets_showsTheirValuesAndNoIdleStep() {
    book.step("check", following(plan()));
    Change point =
        Change.of("dns/Z/e1/A", "point record", "e1 A in zone Z", "10.0.0.1", "10.0.0.3");
    book.step("correct DNS", following(plan().change(point)));
    Change register =
        Change.of(
            "targets/g/1",
            "register target",
            "10.0.0.3 in target group api",
            "absent",
            "registered");
    Change deregister =
        Change.of(
            "targets/g/2",
            "deregister target",
            "10.0.0.1 in target group api",
            "registered",
            "absent");
    book.step("balance", following(plan().change(register).change(deregister)));
    later("wait", "wait for m3");

    assertThat(SdkSteps.mark(book).build().plan().summary().lines().skip(1))
        .containsExactly(
            " 1. correct DNS",
            "    - e1 A: 10.0.0.1 -> 10.0.0.3",
            " 2. balance",
            "    - target group api: register 10.0.0.3, deregister 10.0.0.1",
            " 3. wait: wait for m3");
  }

  @Test
  void planSummary_fewChangesInAll_listsThem() {
    book.step("roll back", RESTORE);

    assertThat(book.build().plan().summary()).contains("    - move the data on m0\n");
  }

  @Test
  void planSummary_manyTargets_namesTheFirstTwelve() {
    Plan.Builder plan = plan();
    IntStream.range(0, 14)
        .forEach(i -> plan.change(Change.of("c" + i, "approve", "n" + i, "a", "b")));
    book.step("readmit nodes", following(plan));

    assertThat(book.build().plan().summary())
        .containsIgnoringWhitespaces("on n0, n1", "n11 and 2 more");
  }

  @Test
  void reportSummary_skippedStep_claimsOnlyWhatWasProven() {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    book.listener(ConsoleProgress.to(new PrintStream(log, true, UTF_8)));
    book.step("wait for the API", Goal.API.statedBy(following(plan())));
    book.step("restore quorum", Goal.QUORUM.statedBy(RESTORE));
    book.step(
        "wait for the nodes",
        Goal.NODES.statedBy(following(plan().add(new Skipped("none can report.")))));

    assertThat(book.build().run().summary().lines())
        .containsExactly(
            "Runbook 'night': DONE after 0 ms.",
            "etcd has quorum. The API works.",
            "What remains to do:",
            "  - Wipe m1.");
    assertThat(log.toString(UTF_8)).contains("the API: OK", "the nodes: SKIPPED");
  }

  @ParameterizedTest
  @CsvSource({"remove members", "roll back", "restore quorum", "grow etcd"})
  void reportSummary_callersStepWithANameOfTheSdk_claimsNothing(String step) {
    book.step(step, RESTORE);

    Report report = book.build().run();

    assertThat(report.reached()).isEmpty();
    assertThat(report.summary()).startsWith("Runbook 'night': DONE after 0 ms.\nWhat remains");
  }

  @Test
  void reportSummary_removalWithoutChanges_claimsNone() {
    book.step("remove members", Goal.MEMBERS_LEFT.statedBy(following(plan())));
    book.step("grow etcd", Goal.NEW_VOTERS.statedBy(RESTORE));

    assertThat(book.build().run().reached()).containsExactly("The new members are voters.");
  }

  @Test
  void reportSummary_stepAroundAnother_tellsOnlyTheOuterGoal() {
    book.step("join", Goal.MASTERS_REJOINED.statedBy(Goal.NEW_VOTERS.statedBy(RESTORE)));

    assertThat(book.build().run().reached())
        .containsExactly("The masters that joined again are voters.");
  }

  @Test
  void reportSummary_stoppedRun_hasTheAdviceAndClaimsNothing() {
    book.step("restore quorum", RESTORE);
    book.step(
        "grow etcd",
        results -> following(plan().refuse(Code.STEP_REFUSED, "m3 is off.", "Start it.")));

    assertThat(book.build().run().summary())
        .contains(
            "m3 is off.",
            "Next: Start it.",
            "Changed so far: restore quorum (2 changes).",
            "Wipe m1.")
        .doesNotContain("has quorum");
  }

  @Test
  void runId_given_isThatOfTheReport() {
    book.step("restore quorum", RESTORE);

    assertThat(book.runId(new RunId("night-1")).build().run().run()).isEqualTo("night-1");
  }

  @Test
  void outcome_changeThatOnlyTheActionHasFound_isDone() {
    book.step(
        "wait",
        TestStep.with(
            plan().build(),
            run -> {
              run.change(TestStep.FIRST, () -> {});
              return true;
            }));

    assertThat(book.build().run().steps())
        .extracting(Report.Step::outcome)
        .containsExactly(Outcome.DONE);
  }

  private void later(String name, String intent) {
    book.step(name, results -> RESTORE);
    book.describe(name, intent);
  }

  private static Plan.Builder plan() {
    return Plan.of("work", "m0");
  }
}
