package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Abandons;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Restores;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RunScope;
import java.util.List;
import java.util.Optional;

/**
 * The permissions that a plan asks of its run. The run reads these entries only here.
 *
 * @param restore the kind of restore in words; empty for other plans
 * @param oldData the data that the step gives up
 * @param scope the run's masters, if they differ from those of its site file
 * @param abandoned the runs whose locks the step takes
 */
public record Claims(
    Optional<String> restore, OldData oldData, Optional<String> scope, List<String> abandoned) {

  public static Claims of(Plan plan) {
    return new Claims(
        last(plan.all(Restores.class)).map(Restores::kind),
        OldData.in(plan),
        last(plan.all(RunScope.class)).map(RunScope::masters),
        plan.all(Abandons.class).stream().map(Abandons::run).toList());
  }

  private static <T> Optional<T> last(List<T> entries) {
    return entries.stream().reduce((earlier, later) -> later);
  }
}
