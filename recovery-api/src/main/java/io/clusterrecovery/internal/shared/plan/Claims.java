package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Plan;
import java.util.List;
import java.util.Optional;

/**
 * The permissions that a plan asks of its run. A stored plan has them among its notes, and the run
 * reads them only here.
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
        last(PlanNotes.RESTORE, plan),
        OldData.in(plan, PlanNotes.OLD_DATA),
        last(PlanNotes.SCOPE, plan),
        PlanNotes.ABANDONS.in(plan));
  }

  private static Optional<String> last(PlanNotes kind, Plan plan) {
    return kind.in(plan).stream().reduce((earlier, later) -> later);
  }
}
