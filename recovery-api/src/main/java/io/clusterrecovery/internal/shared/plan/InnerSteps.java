package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Helps a step that sets something up around an inner step, and must always clean it up. */
public final class InnerSteps {
  private InnerSteps() {}

  /** Prepares the step. A failure becomes a refused plan, so that the clean-up is still planned. */
  public static <R> Prepared<R> prepare(RecoveryStep<R> inner, RunContext run) {
    try {
      return inner.prepare(run);
    } catch (RecoveryException e) {
      Plan.Builder plan = Plan.of(inner.operation(), "unknown, because the check failed");
      Refusals.reasons(e).forEach(plan::refuse);
      return new Prepared<>(
          plan.build(),
          acting -> {
            throw e;
          });
    }
  }

  /** Adds the inner plan to the outer one, except that the caller handles its refusals. */
  public static void addTo(Plan.Builder plan, Plan inner, Consumer<Refusal> refusals) {
    plan.addAll(Plans.withRefusals(inner, List.of()));
    inner.refusals().forEach(refusals);
  }

  /** Fails with the first refusal, if there is one. For a step that has already begun to act. */
  public static void requireNone(List<Refusal> refusals, RunContext run) {
    if (!refusals.isEmpty()) {
      Refusal first = refusals.get(0);
      throw run.failure(first.code(), first.found(), first.next(), null);
    }
  }

  /**
   * Cleans up after a failure, and returns the exception to throw. An earlier interrupt waits until
   * the clean-up is done; a new one ends it.
   *
   * @param both makes one failure of the first and of the clean-up's
   */
  public static RuntimeException cleanUpAfter(
      RuntimeException failure,
      RunContext run,
      Runnable cleanUp,
      BiFunction<RecoveryException, RecoveryException, RecoveryException> both) {
    boolean interrupted = Thread.interrupted();
    try {
      cleanUp.run();
      return failure;
    } catch (RecoveryException second) {
      RecoveryException first =
          failure instanceof RecoveryException known
              ? known
              : run.failure(
                  Code.UNEXPECTED,
                  "An unexpected error occurred: " + FailureText.of(failure) + ".",
                  "Look at the cause in the log of your program.",
                  failure);
      RecoveryException combined = both.apply(first, second);
      combined.addSuppressed(second);
      return combined;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
