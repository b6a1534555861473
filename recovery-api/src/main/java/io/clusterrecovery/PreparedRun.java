package io.clusterrecovery;

import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.shared.host.PortWatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A plan that can be run at once, without a second look at the cluster. It is for a program that
 * decides by itself, such as by a fingerprint. Not thread-safe.
 *
 * <pre>{@code
 * try (PreparedRun prepared = runbook.prepareAccepted(fingerprint)) {
 *   System.out.println(prepared.plan());
 *   prepared.run().orThrow();
 * }
 * }</pre>
 */
public final class PreparedRun implements AutoCloseable {
  private final RunStart start;
  private final List<RunbookStep<?>> steps;
  private final RunId id;
  private final @Nullable KeptStep<?> first;
  private final RunbookPlan plan;
  private final PortWatch.Use watch;
  private @Nullable String accepted;
  private boolean closed;

  PreparedRun(RunStart start, List<RunbookStep<?>> steps) {
    this.start = start;
    this.steps = steps;
    this.id = start.settings().newRunId();
    RunSettings planning = start.settings().planning(steps, id, null, null);
    this.first = KeptStep.canKeep(steps.get(0)) ? new KeptStep<>(steps.get(0), planning) : null;
    this.watch = PortWatch.use();
    try {
      this.plan = watch.run(() -> start.settings().plan(start.name(), steps, planning, first));
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  PreparedRun requiring(String fingerprint) {
    accepted = fingerprint;
    return this;
  }

  /** {@return the plan, as {@link Runbook#plan()} gives it} */
  public RunbookPlan plan() {
    return plan;
  }

  /**
   * Runs the plan. If its first step has read the cluster more than 10 seconds ago, this plans
   * again, as {@link Runbook#run(RunbookPlan)} does.
   *
   * @return the report
   * @throws RefusedException as that method does, or with {@link Code#PLAN_DRIFTED} if the plan
   *     lacks the fingerprint that {@link Runbook#prepareAccepted} was given
   * @throws IllegalStateException if this has run, or was closed
   */
  public Report run() {
    if (closed) {
      throw new IllegalStateException("this preparation has ended: call prepare() again");
    }
    if (accepted != null && !accepted.equals(plan.fingerprint())) {
      close();
      PlanOrRefusal.requireUninterrupted(plan.refusals());
      start.requireNoRun();
      throw AcceptedPlan.otherFingerprint(accepted, plan);
    }
    try {
      if (accepted != null) {
        requireCovered();
      }
      if (first == null || !first.isFresh()) {
        releaseFirst();
        return watch.run(() -> start.run(plan));
      }
      AcceptedPlan.requireRunnable(plan, List.of());
      return begin(plan);
    } finally {
      close();
    }
  }

  /** A fingerprint is all that this run has of the approval. */
  private void requireCovered() {
    List<Refusal> uncovered =
        StepInputs.uncovered(plan).stream()
            .map(step ->
                new Refusal(
                    Code.STEP_REFUSED,
                    "The fingerprint does not cover the step '%s'.".formatted(step.step()),
                    step.why()))
            .toList();
    if (!uncovered.isEmpty()) {
      throw new RefusedException(uncovered);
    }
  }

  Report begin(RunbookPlan accepted) {
    return watch.run(() -> start.begin(steps, accepted, id, first));
  }

  /** Releases what the plan has needed, such as a decrypted snapshot. */
  @Override
  public void close() {
    watch.close();
    releaseFirst();
  }

  private void releaseFirst() {
    closed = true;
    if (first != null) {
      first.close();
    }
  }

  @Override
  public String toString() {
    return plan.toString();
  }
}
