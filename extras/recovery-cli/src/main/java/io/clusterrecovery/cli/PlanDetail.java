package io.clusterrecovery.cli;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.Vocabulary;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that show more of a plan and its run. */
final class PlanDetail {
  @Spec(Spec.Target.MIXEE)
  CommandSpec command = CommandSpec.create();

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
    Vocabulary words = new RecoverVocabulary(command);
    if (verbose) {
      return plan.detailsIn(words);
    }
    if (details) {
      return plan.textIn(words);
    }
    return plan.summaryIn(words);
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
