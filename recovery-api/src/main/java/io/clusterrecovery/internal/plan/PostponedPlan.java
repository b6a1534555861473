package io.clusterrecovery.internal.plan;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the plan of an optional step that refuses now. The step is then planned in its
 * turn, like one that needs earlier results, and the person accepts its intent.
 */
public final class PostponedPlan {
  /** The name of the fact that marks such a plan. Its value is the step's intent. */
  private static final String FACT = "postponed";

  private PostponedPlan() {}

  /**
   * {@return the plan of an optional step, without the refusals that would not stop its run} They
   * become notes, because their words differ from look to look.
   */
  public static Plan of(String step, String intent, Plan plan, Predicate<Code> stopsRun) {
    if (plan.refusals().isEmpty()
        || plan.refusals().stream().map(Refusal::code).anyMatch(stopsRun)) {
      return plan;
    }
    Plan.Builder postponed =
        Plan.of(step, "target not known yet")
            .fact(FACT, intent)
            .warn(
                "The step '%s' cannot be planned now. The run tries it in its turn, and does not need it."
                    .formatted(step))
            .remains("If the step '%s' fails again, %s.".formatted(step, intent));
    plan.forced().forEach(postponed::forced);
    plan.refusals()
        .forEach(
            why -> postponed.add(new Unseen("%s: %s %s".formatted(step, why.found(), why.next()))));
    return postponed.build();
  }

  /** {@return a plan in place of none, to hold the notes of a runbook in which no step has one} */
  public static Plan standIn(String step, @Nullable String intent) {
    return Plan.of(step, "target not known yet")
        .fact(FACT, intent == null ? "do what its code decides" : intent)
        .build();
  }

  /** {@return whether the step is planned in its turn, and not held to this plan's changes} */
  public static boolean isOne(Plan plan) {
    return intentOf(plan).isPresent() || !plan.values(Composition.DEFERRED).isEmpty();
  }

  /** {@return what the step will try; empty for another plan} */
  public static Optional<String> intentOf(Plan plan) {
    return plan.values(FACT).stream().findFirst();
  }

  /** {@return whether one of two plans of a step postpones it, and the new one adds no obstacle} */
  public static boolean explains(Plan was, Plan is) {
    return isOne(was) != isOne(is)
        && is.refusals().isEmpty()
        && was.forced().containsAll(is.forced());
  }
}
