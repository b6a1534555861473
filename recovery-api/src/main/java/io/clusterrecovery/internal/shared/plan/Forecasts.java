package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lets planners work for a caller that wants their findings, and no plan. */
public final class Forecasts {
  private Forecasts() {}

  /**
   * Does the work as a plan is made: as {@code ReadOnlyWork}, without journal and lock, and with
   * temporary files that go at its end.
   *
   * @throws RefusedException if the work fails or is interrupted
   */
  public static <T> T make(String operation, Function<RunContext, T> work) {
    List<T> found = new ArrayList<>();
    Plan plan =
        RunContext.builder()
            .listener(EventListener.NONE)
            .build()
            .plan(
                new RecoveryStep<Boolean>() {
                  @Override
                  public String operation() {
                    return operation;
                  }

                  @Override
                  public Prepared<Boolean> prepare(RunContext run) {
                    found.add(work.apply(run));
                    return new Prepared<>(Plan.of(operation, "").build(), acting -> false);
                  }
                });
    if (!plan.refusals().isEmpty()) {
      throw new RefusedException(plan.refusals());
    }
    return found.get(0);
  }
}
