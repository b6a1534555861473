package io.clusterrecovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Steps that the control plane does not need prevent neither etcd's growth nor the fresh backup.
 */
class OptionalStepsTest {
  private final RecoveryWorld world = new RecoveryWorld(Instant.EPOCH);
  private final ManualClock clock = new ManualClock();

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void run_optionalStepsFail_growsBacksUpAndListsThem(RecoveryOrder order) {
    world.failOnce("network");
    world.refuse("clean", new Refusal(Code.API_ACCESS_DENIED, "No permission.", "Grant it."));

    Report report = book(withNetwork().order(order)).run();

    assertThat(report.exitStatus()).isZero();
    assertThat(world.words()).containsSubsequence("grow", "backup").doesNotContain("network");
    assertThat(report.steps())
        .filteredOn(step -> step.outcome().exitStatus() != 0)
        .extracting(Report.Step::name)
        .containsExactly("renew the network", "clean the cluster");
    assertThat(report.remaining())
        .hasSize(2)
        .contains(
            "The optional step 'clean the cluster' is not done. No permission. Grant it. A resume of the run repeats the step.");
  }

  @Test
  void resume_optionalStepHasFailed_repeatsOnlyThatStep() {
    world.failOnce("network");
    Runbook book = book(withNetwork());
    book.run().orThrow();
    int changes = world.changes().size();

    Report report = book.resume().orThrow();

    assertThat(world.changes()).hasSize(changes + 1).endsWith("network");
    assertThat(report.remaining()).isEmpty();
  }

  @Test
  void resume_anotherStepWouldChangeSomethingToo_isRefused() {
    world.refuse("clean", new Refusal(Code.API_ACCESS_DENIED, "No permission.", "Grant it."));
    book(world.whole()).run().orThrow();
    RecoveryWorld nextOutage = new RecoveryWorld(Instant.EPOCH);

    Report report = book(nextOutage.whole()).resume();

    assertThat(requireNonNull(report.failure()).code()).isEqualTo(Code.RUN_ENDED);
    assertThat(nextOutage.changes()).isEmpty();
  }

  @Test
  void run_operatorsFail_backsUpAndThenFails() {
    world.failOnce("operators");
    Runbook book = book(world.whole());

    Report report = book.run();

    assertThat(report.exitStatus()).isEqualTo(5);
    assertThat(world.words()).endsWith("clean", "backup");
    assertThat(report.remaining())
        .singleElement()
        .asString()
        .endsWith("not done: redeploy operators.");
    assertThat(book.resume().orThrow().remaining()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "LOST_MEMBER_ALIVE, true",
    "CONCURRENT_CHANGE, true",
    "NOT_CONFIRMED, false",
    "INTERRUPTED, false",
    "HOST_LOCKED, false"
  })
  void run_optionalStepEndsWithSuchACode_isNoSuccess(Code code, boolean backedUp) {
    world.refuse("clean", new Refusal(code, "Found.", "Next."));

    Report report = book(world.whole()).run();

    assertThat(requireNonNull(report.failure()).code()).isEqualTo(code);
    assertThat(world.words().contains("backup")).isEqualTo(backedUp);
  }

  @Test
  void run_optionalStepWouldUseUpTheDeadline_leavesTimeForTheBackup() {
    RecoveryStep<String> endless =
        TestStep.acting(run ->
            run.await(
                Wait.named("all workers", Duration.ofDays(1)).every(Duration.ofMinutes(1)),
                () -> Poll.notYet("3 of 100")));

    Report report =
        book(world
                .whole()
                .optionallyAfter(RecoveryPart.GROWTH, "renew the workers", found -> endless))
            .run();

    assertThat(world.words()).endsWith("backup");
    assertThat(report.remaining()).anyMatch(task -> task.contains("Last seen: 3 of 100."));
  }

  private LostMastersRecoveryBuilder<Instant> withNetwork() {
    return world
        .parts(LostMastersRecovery.restoring(world.restore()))
        .masters(world.master("m3"), world.master("m4"))
        .optionallyAfter(
            RecoveryPart.FORGETTING, "renew the network", found -> world.step("network"));
  }

  private Runbook book(LostMastersRecoveryBuilder<Instant> recovery) {
    return recovery.build().runbook("book").journal(folder.resolve("journal")).clock(clock).build();
  }
}
