package io.clusterrecovery.testkit.internal.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;

/**
 * Show, approve, run: a step is planned, the plan travels as JSON, and a later run with another id
 * carries it out. Each side builds its own step, as two processes would.
 *
 * <p>A case names the class or the method that it covers. {@code PublicStepsTest} finds these names
 * in the sources of the tests, and fails if a public step has none.
 */
public final class PlanContract {
  private final Clock clock;
  private final Duration approval;

  private PlanContract(Clock clock, Duration approval) {
    this.clock = clock;
    this.approval = approval;
  }

  /** {@return the contract by a clock that skips pauses} The approval takes some minutes. */
  public static PlanContract by(Clock clock) {
    return new PlanContract(clock, Duration.ofSeconds(427));
  }

  /** {@return the contract for real parts} The run begins in a later second than the plan. */
  public static PlanContract inRealTime() {
    return new PlanContract(Clock.system(), Duration.ofSeconds(1));
  }

  /** Requires that the plan has changes, and that its run succeeds and makes changes. */
  public <R> R assertRuns(String covered, Supplier<? extends RecoveryStep<R>> step) {
    return run(covered, step, true);
  }

  /** As {@link #assertRuns}, for a step that only reads or waits. */
  public <R> R assertRunsReadOnly(String covered, Supplier<? extends RecoveryStep<R>> step) {
    return run(covered, step, false);
  }

  /**
   * Requires that the plan still runs after somebody else has done some of its work.
   *
   * @return the ids of the changes that the run has made
   */
  public List<String> assertRunsAfter(RecoveryStep<?> step, Runnable meanwhile) {
    Plan shown = show(step, true);
    meanwhile.run();
    assertThat(newRun().plan(step).fingerprint()).isNotEqualTo(shown.fingerprint());
    RunContext run = newRun();
    run.carryOut(step, shown);
    return run.changed().stream().map(Change::id).toList();
  }

  /** Requires that the plan is refused after somebody has done something else than its work. */
  public void assertDriftsAfter(RecoveryStep<?> step, Runnable meanwhile) {
    Plan shown = show(step, true);
    meanwhile.run();
    assertThatThrownBy(() -> newRun().carryOut(step, shown))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.PLAN_DRIFTED));
  }

  private <R> R run(String covered, Supplier<? extends RecoveryStep<R>> step, boolean changes) {
    RecoveryStep<R> planned = step.get();
    if (!covered.contains("(")) {
      assertThat(planned.getClass().getSimpleName()).isEqualTo(covered);
    }
    Plan shown = show(planned, changes);
    awaitApproval();
    // An approval by fingerprint makes no allowance for finished work.
    Plan again = newRun().plan(step.get());
    assertThat(again.fingerprint())
        .as("%s: %s%nis now %s", covered, shown.details(), again.details())
        .isEqualTo(shown.fingerprint());
    RunContext run = newRun();
    R result = run.carryOut(step.get(), shown);
    assertThat(!run.changed().isEmpty()).as("%s has made changes", covered).isEqualTo(changes);
    return result;
  }

  private Plan show(RecoveryStep<?> step, boolean changes) {
    Plan shown = Plan.fromJson(newRun().plan(step).toJson());
    assertThat(shown.refusals()).isEmpty();
    assertThat(!shown.changes().isEmpty()).as("has changes: %s", shown).isEqualTo(changes);
    return shown;
  }

  private void awaitApproval() {
    Instant approved = clock.now().plus(approval).truncatedTo(ChronoUnit.SECONDS);
    newRun()
        .await(
            Wait.named("the approval", approval.plusMinutes(1)),
            () -> clock.now().isBefore(approved) ? Poll.notYet("it is early") : Poll.done(true));
  }

  private RunContext newRun() {
    return RunContext.builder().clock(clock).listener(EventListener.NONE).build();
  }
}
