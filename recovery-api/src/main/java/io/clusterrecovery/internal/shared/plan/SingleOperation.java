package io.clusterrecovery.internal.shared.plan;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An operation that runs by itself, without a runbook. Each call is a new run and has no journal. A
 * step that cannot find its progress in the cluster stores a {@link State}, and continues from it.
 */
public abstract class SingleOperation {
  private static volatile @Nullable Function<RunContext, Optional<SingleOperation>> access;

  /** The stored form; the names of its components stay. */
  public record State(List<Value> values, String acceptedLoss, List<String> tasks) {}

  /** A value of {@link RunContext#once}. */
  public record Value(String key, String value) {}

  /** Called once by {@link RunContext}, whose public methods cannot show an internal type. */
  public static void accessBy(Function<RunContext, Optional<SingleOperation>> lookUp) {
    access = SetOnce.value("access", access, lookUp);
  }

  /** {@return empty for a step of a runbook} */
  public static Optional<SingleOperation> of(RunContext run) {
    return requireNonNull(access).apply(run);
  }

  public abstract State state();

  /**
   * Gives the operation the id, the values and the accepted loss of an earlier run. Call this
   * before the step plans. The locks stay those of this call, so the earlier run's locks count as
   * another's.
   */
  public abstract void continueRun(RunId earlier, State state);

  /** Sets an action that comes before the checks of each further change. */
  public abstract void beforeEachChange(Runnable action);

  /** {@return whether the caller has given a plan, and that plan still holds} */
  public abstract boolean hasAcceptedPlan();
}
