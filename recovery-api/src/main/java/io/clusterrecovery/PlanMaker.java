package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.PlanNotes;
import java.util.Optional;

/**
 * Names the person who made a plan and vouches for some of its facts. Notes hold the name, so that
 * two people who see the same world get plans with the same fingerprint.
 */
final class PlanMaker {

  private PlanMaker() {}

  /** {@return the plan with notes that name the person} */
  static Plan named(Plan plan, String person) {
    Plan.Builder named =
        Plan.of(plan.operation(), plan.target()).addAll(plan).note(PlanNotes.MAKER.of(person));
    if (!plan.vouched().isEmpty()) {
      named.note("\"you\" is " + person);
    }
    return named.build();
  }

  /** {@return the person who made the plan, if a note says so} */
  static Optional<String> of(Plan plan) {
    return PlanNotes.MAKER.in(plan).stream().findFirst();
  }

  /** {@return what a person accepts, with the name of another person who made the plan} */
  static String accepted(String what, Optional<String> maker, String person) {
    return what + maker.filter(m -> !m.equals(person)).map(m -> ", made by " + m).orElse("");
  }
}
