package io.clusterrecovery.cli;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.cli.site.SiteFile;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "plan",
    sortOptions = false,
    customSynopsis = {
      "recover plan SITE.yaml --lost=MASTER,... (--own-data | --snapshot=FILE)",
      "                    [--new=NAME=ADDRESS]... [OPTIONS]"
    },
    description = "Show what 'recover run' would do with the same options. Changes nothing.")
final class PlanCommand implements Callable<Integer> {
  @Mixin RecoveryOptions options = new RecoveryOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    SiteFile site = SiteFile.read(options.site);
    try (RecoveryAssembler recovery = RecoveryAssembler.open(site, options, ssh)) {
      RunbookPlan plan = recovery.runbook().build().plan();
      if (output.json) {
        output.out().println(plan.toJson());
      } else {
        output.out().println(detail.of(plan));
        Acceptance.tell(plan, output.out());
      }
      return plan.refusals().isEmpty() ? 0 : Outcome.REFUSED.exitStatus();
    }
  }
}
