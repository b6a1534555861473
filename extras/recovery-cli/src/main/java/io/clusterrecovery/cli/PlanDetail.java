package io.clusterrecovery.cli;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.RunbookPlan;
import picocli.CommandLine.Option;

/** How much of a plan is shown. */
final class PlanDetail {
  @Option(
      names = {"-v", "--verbose"},
      description = "Show everything that the plan has found.")
  boolean verbose;

  String of(RunbookPlan plan) {
    return OptionWords.of(verbose ? plan.details() : plan.toString());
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
