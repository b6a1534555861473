package io.clusterrecovery;

import io.clusterrecovery.internal.json.Json;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells plans that another version of the SDK has made. Versions may say the same thing in other
 * words, so such a plan cannot tell a changed world from a changed sentence.
 *
 * <p>The JSON of a plan names its version. A plan that is read back and is of another one has a
 * note that says so, for people and for the run that is to be held to it.
 */
final class PlanVersion {
  /**
   * The version of what plans say; the first release wrote none. Raise this number in the first
   * change of a plan's words after each release.
   */
  static final String OWN = "10";

  private static final String NEXT =
      "Make a new plan and read it. Accept the new plan if it is correct.";

  private PlanVersion() {}

  /** {@return the version that the JSON of a plan names, if it does} */
  static @Nullable String in(String json) {
    return Json.read(json, Made.class).version();
  }

  /** Of a plan's JSON, what tells its version. */
  private record Made(@Nullable String version) {}

  /** {@return a plan as it is read back, marked if it was made by another version} */
  static Plan read(Plan plan, @Nullable String version) {
    if (OWN.equals(version) || isOther(plan)) {
      return plan;
    }
    List<String> notes = new ArrayList<>(plan.notes());
    notes.add(PlanNotes.OTHER_VERSION.of(""));
    return Plans.with(plan, plan.facts(), notes);
  }

  static boolean isOther(Plan plan) {
    return PlanNotes.OTHER_VERSION.isIn(plan);
  }

  /**
   * {@return why a plan of another version is not carried out, since it differs from that of now}
   */
  static Refusal refusal(String differences) {
    String found =
        "The plan was made by another version of the SDK and differs from the new plan. Either"
            + " something has changed, or only the wording is different: "
            + differences
            + ".";
    return new Refusal(Code.PLAN_OF_OTHER_VERSION, found, NEXT);
  }
}
