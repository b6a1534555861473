package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import java.util.function.Consumer;

/**
 * A look before the first change that only refuses or warns.
 *
 * @param look adds what it finds to the plan
 */
public record PlanCheck(String operation, String target, Consumer<Plan.Builder> look)
    implements RecoveryStep<Boolean> {
  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Plan.Builder plan = Plan.of(operation, target);
    look.accept(plan);
    return new Prepared<>(plan.build(), acting -> true);
  }
}
