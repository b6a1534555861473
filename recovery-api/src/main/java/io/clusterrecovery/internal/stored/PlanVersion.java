package io.clusterrecovery.internal.stored;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.PlanEntry.OtherVersion;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells plans that another version of the SDK has made. Versions may say the same thing in other
 * words, so such a plan cannot tell a changed world from a changed sentence.
 *
 * <p>The JSON of a plan names its version. A plan that is read back and is of another one has a
 * note that says so, for people and for the run that is to be held to it.
 */
public final class PlanVersion {
  /**
   * The version of what plans say; the first release wrote none. Raise this number in the first
   * change of a plan's words after each release.
   */
  public static final String OWN = "10";

  private static final String NEXT =
      "Make a new plan and read it. Accept the new plan if it is correct.";

  private PlanVersion() {}

  /** {@return the version that the JSON of a plan names, if it does} */
  public static @Nullable String in(String json) {
    return Json.read(json, Made.class).version();
  }

  /** Of a plan's JSON, what tells its version. */
  private record Made(@Nullable String version) {}

  /** {@return a plan as it is read back, marked if it was made by another version} */
  public static Plan read(Plan plan, @Nullable String version) {
    if (OWN.equals(version) || isOther(plan)) {
      return plan;
    }
    return Plans.adding(plan, List.of(new OtherVersion()));
  }

  public static boolean isOther(Plan plan) {
    return plan.has(OtherVersion.class);
  }

  /**
   * {@return why a plan of another version is not carried out, since it differs from that of now}
   */
  public static Refusal refusal(String differences) {
    String found =
        "The plan was made by another version of the SDK and differs from the new plan. Either"
            + " something has changed, or only the wording is different: "
            + differences
            + ".";
    return new Refusal(Code.PLAN_OF_OTHER_VERSION, found, NEXT);
  }
}
