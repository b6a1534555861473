package io.clusterrecovery.internal.plan;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Maker;
import java.util.Optional;

/**
 * Names the person who made a plan and vouches for some of its facts. Entries hold the name, so
 * that two people who see the same world get plans with the same fingerprint.
 */
public final class PlanMaker {

  private PlanMaker() {}

  /** {@return the plan with notes that name the person} */
  public static Plan named(Plan plan, String person) {
    Plan.Builder named = plan.toBuilder().add(new Maker(person));
    if (!plan.vouched().isEmpty()) {
      named.note("\"you\" is " + person);
    }
    return named.build();
  }

  /** {@return the person who made the plan, if a note says so} */
  public static Optional<String> of(Plan plan) {
    return plan.all(Maker.class).stream().map(Maker::person).findFirst();
  }

  /** {@return the person who made the plan of a runbook, if that is known} */
  public static Optional<String> of(RunbookPlan whole) {
    return whole.plans().stream().flatMap(plan -> of(plan).stream()).findFirst();
  }

  /** {@return what a person accepts, with the name of another person who made the plan} */
  public static String accepted(String what, Optional<String> maker, String person) {
    return what + maker.filter(m -> !m.equals(person)).map(m -> ", made by " + m).orElse("");
  }
}
