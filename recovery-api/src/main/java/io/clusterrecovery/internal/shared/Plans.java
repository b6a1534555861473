package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import java.util.List;

/** Makes changed copies of a plan. */
public final class Plans {
  private Plans() {}

  /** {@return the plan with other facts and notes} */
  public static Plan with(Plan plan, List<Fact> facts, List<String> notes) {
    return new Plan(
        plan.operation(),
        plan.target(),
        facts,
        plan.changes(),
        plan.refusals(),
        plan.forced(),
        notes);
  }
}
