package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.PlanNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The descriptions of the steps without a plan. Notes of the first plan hold them, so that they are
 * stored with it and are no part of its fingerprint.
 */
final class StepIntents {

  private StepIntents() {}

  /** {@return the steps, with the intents of those that have no plan} */
  static List<RunbookPlan.Ahead> noted(List<RunbookPlan.Ahead> steps, Map<String, String> intents) {
    List<RunbookPlan.Ahead> noted = new ArrayList<>(steps);
    for (int i = 0; i < steps.size(); i++) {
      RunbookPlan.Ahead first = steps.get(i);
      Plan plan = first.plan();
      if (plan != null) {
        Plan.Builder told = Plan.of(plan.operation(), plan.target()).addAll(plan);
        steps.stream()
            .filter(ahead -> ahead.plan() == null && intents.containsKey(ahead.step()))
            .forEach(
                ahead ->
                    told.note(
                        PlanNotes.INTENT.of(ahead.step(), intents.getOrDefault(ahead.step(), ""))));
        noted.set(i, new RunbookPlan.Ahead(first.step(), told.build(), first.scope()));
        break;
      }
    }
    return noted;
  }

  /** {@return what that step will do, such as "delete the node master-1"} */
  static Optional<String> of(RunbookPlan plan, String step) {
    return Optional.ofNullable(PlanNotes.INTENT.byKey(plan.plans()).get(step));
  }
}
