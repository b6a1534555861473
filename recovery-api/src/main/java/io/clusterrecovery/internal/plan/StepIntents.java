package io.clusterrecovery.internal.plan;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Intent;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The descriptions of the steps without a plan. Entries of the first plan hold them, so that they
 * are stored with it and are no part of its fingerprint.
 */
public final class StepIntents {

  private StepIntents() {}

  /** {@return the steps, with the intents of those that have no plan} */
  public static List<RunbookPlan.Ahead> noted(
      List<RunbookPlan.Ahead> steps, Map<String, String> intents) {
    List<RunbookPlan.Ahead> noted = new ArrayList<>(steps);
    for (int i = 0; i < steps.size(); i++) {
      RunbookPlan.Ahead first = steps.get(i);
      Plan plan = first.plan();
      if (plan != null) {
        Plan.Builder told = plan.toBuilder();
        steps.stream()
            .filter(ahead -> ahead.plan() == null && intents.containsKey(ahead.step()))
            .forEach(ahead ->
                told.add(new Intent(ahead.step(), intents.getOrDefault(ahead.step(), ""))));
        noted.set(i, new RunbookPlan.Ahead(first.step(), told.build(), first.scope()));
        break;
      }
    }
    return noted;
  }

  /** {@return what that step will do, such as "delete the node master-1"} */
  public static Optional<String> of(RunbookPlan plan, String step) {
    return Optional.ofNullable(
        Plans.byKey(plan.plans(), Intent.class, Intent::step, Intent::will).get(step));
  }
}
