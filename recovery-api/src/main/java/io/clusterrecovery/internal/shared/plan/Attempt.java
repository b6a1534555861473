package io.clusterrecovery.internal.shared.plan;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tells one plan, or one attempt of a run, from the next, which may have the same run id. */
public final class Attempt {
  private static volatile @Nullable Function<RunContext, Object> access;

  private Attempt() {}

  /** Called once by {@link RunContext}. */
  public static void accessBy(Function<RunContext, Object> lookUp) {
    access = SetOnce.value("access", access, lookUp);
  }

  /** {@return a value that is equal for the steps of one attempt, and for no others} */
  public static Object of(RunContext run) {
    return requireNonNull(access).apply(run);
  }
}
