package io.clusterrecovery.internal.shared.plan;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What works when a step has succeeded. The step states that after it has read its goal back, and
 * the end of the run's screen repeats it, in the order of this list. A step around another one
 * states last, and only that statement counts.
 */
public enum Goal {
  QUORUM,
  /** Counts only with a change in some attempt: an addition begins with that step too. */
  MEMBERS_LEFT,
  CLUSTER_DISCARDED,
  MASTERS_REJOINED,
  NEW_VOTERS,
  API,
  NODES,
  NODES_READMITTED,
  CERTIFICATES,
  ROLLED_BACK,
  /** For a step that does not claim what its inner step has stated. */
  NONE;

  private static volatile @Nullable BiConsumer<RunContext, Goal> access;

  /** Called once by {@link RunContext}, whose public methods cannot show an internal type. */
  public static void accessBy(BiConsumer<RunContext, Goal> stating) {
    access = SetOnce.value("access", access, stating);
  }

  /** States that the step of this context has reached the goal. */
  public void stateIn(RunContext run) {
    requireNonNull(access).accept(run, this);
  }

  /** {@return the same work, which states this goal at its end unless it is skipped} */
  public <R> Prepared<R> statedBy(Prepared<R> work) {
    return new Prepared<>(
        work.plan(),
        run -> {
          R result = work.act().apply(run);
          (Plans.isSkipped(work.plan()) ? NONE : this).stateIn(run);
          return result;
        });
  }

  /** {@return the same step, which states this goal at its end unless it is skipped} */
  public <R> RecoveryStep<R> statedBy(RecoveryStep<R> step) {
    return new ForwardingStep<>(step, run -> statedBy(step.prepare(run)));
  }
}
