package io.clusterrecovery.cli;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.RemainingTasks;
import io.clusterrecovery.RunbookPlan;
import picocli.CommandLine.Option;

/** The options that show more of a plan and its run. */
final class PlanDetail {
  @Option(
      names = "--details",
      description = "Show each change with its paths, in the plan and in the run.")
  boolean details;

  @Option(
      names = {"-v", "--verbose"},
      description = "Show the details, and everything that the plan has found.")
  boolean verbose;

  /** {@return whether the run shows each change and its whole report} A log always does. */
  boolean showsWholeRun() {
    return details || verbose || !Terminal.isThere();
  }

  String of(RunbookPlan plan) {
    if (verbose) {
      return OptionWords.of(plan.details());
    }
    return OptionWords.of(details ? plan.toString() : summary(plan));
  }

  private static String summary(RunbookPlan plan) {
    String hint =
        plan.refusals().isEmpty()
            ? "\nWith --details, the plan has the single changes and their paths."
            : "";
    return RemainingTasks.after(RemainingTasks.without(plan.summary()) + hint, plan.remaining());
  }

  /** Prints a plan that nobody is asked about, and returns the exit status. */
  int show(RunbookPlan plan, Output output) {
    if (output.json) {
      output.printJson(plan.toJson());
    } else {
      output.out().println(of(plan));
      Acceptance.tell(plan, output.out());
    }
    return plan.refusals().isEmpty() ? 0 : Outcome.REFUSED.exitStatus();
  }
}
