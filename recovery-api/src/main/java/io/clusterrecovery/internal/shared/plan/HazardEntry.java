package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Code;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import java.util.List;

/**
 * A {@link Hazard} as a plan stores it.
 *
 * @param danger with the safe way, if there is one
 * @param setter what to do to accept it without a plan, as a clause
 */
public record HazardEntry(
    Hazard.Kind kind, String subject, String danger, String setter, boolean named, boolean averted)
    implements PlanEntry {
  /** Makes one that the plan does not avert. */
  public HazardEntry(
      Hazard.Kind kind, String subject, String danger, String setter, boolean named) {
    this(kind, subject, danger, setter, named, false);
  }

  /** Adds it with its warning, so that people see it, and the fingerprint covers it. */
  public void addTo(Plan.Builder plan) {
    plan.warn(danger).add(this);
  }

  /** {@return whether one of these plans has shown it} Earlier releases have only the warning. */
  public boolean isShownIn(List<Plan> accepted) {
    return accepted.stream().anyMatch(plan -> plan.warnings().contains(danger))
        || Plans.all(accepted, HazardEntry.class)
            .anyMatch(shown -> shown.kind == kind && shown.subject.equals(subject));
  }

  /** {@return why a run without consent stops} */
  public Refusal refusal() {
    return new Refusal(
        Code.HAZARD_NOT_ACCEPTED,
        danger,
        "To go on all the same, read a plan that shows this and give it to the run, or %s."
            .formatted(setter));
  }
}
