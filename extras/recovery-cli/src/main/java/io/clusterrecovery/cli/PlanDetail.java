package io.clusterrecovery.cli;

import io.clusterrecovery.RunbookPlan;
import picocli.CommandLine.Option;

/** How much of a plan is shown. */
final class PlanDetail {
  @Option(
      names = {"-v", "--verbose"},
      description = "Show everything that the plan has found.")
  boolean verbose;

  String of(RunbookPlan plan) {
    return verbose ? plan.details() : plan.toString();
  }
}
