package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.screen.PlanDialog;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lets a person decide on a plan: at the terminal, or beforehand by the plan's fingerprint. */
final class Acceptance {
  @Option(
      names = "--accept",
      paramLabel = "FINGERPRINT",
      description = {
        "Carry out the plan with this fingerprint without a question.",
        "The fingerprint is printed below a plan. It does not cover notes."
      })
  @Nullable String fingerprint;

  /** Prints how to accept a plan without a terminal. */
  static void tell(RunbookPlan plan, PrintWriter out) {
    out.println();
    out.println(
        plan.refusals().isEmpty()
            ? "Fingerprint: " + plan.fingerprint()
            : "Refused: nothing can be done until the reasons above are gone.");
  }

  /** {@return whether there is somebody to ask} */
  boolean interactive() {
    return fingerprint == null && Terminal.isThere();
  }

  /**
   * {@return whether the plan was accepted}
   *
   * @throws IllegalArgumentException if nobody can be asked
   * @throws RefusedException if another plan was accepted
   */
  boolean of(RunbookPlan plan, PrintWriter screen) {
    if (fingerprint != null) {
      if (!fingerprint.equals(plan.fingerprint())) {
        throw refused(
            Code.PLAN_DRIFTED,
            "The accepted plan has the fingerprint %s, but the plan of now has %s."
                .formatted(fingerprint, plan.fingerprint()),
            "Read the plan above. To carry it out, give its fingerprint. 'recover report' shows whether the accepted plan has run already.");
      }
      return true;
    }
    if (!Terminal.isThere()) {
      throw new IllegalArgumentException(
          "there is no terminal to ask at. Read the plan, then add: --accept "
              + plan.fingerprint());
    }
    return Terminal.agrees(PlanDialog.QUESTION, screen);
  }
}
