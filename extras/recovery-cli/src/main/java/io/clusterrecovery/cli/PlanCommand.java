package io.clusterrecovery.cli;

import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "plan",
    sortOptions = false,
    customSynopsis = {
      "recover plan HOST|SITE.yaml",
      "                    (--own-data | --snapshot=FILE | --database-copy)",
      "                    [--lost=MASTER,...] [--new=NAME=ADDRESS]... [OPTIONS]"
    },
    description = "Show what 'recover run' would do with the same options. Changes nothing.")
final class PlanCommand implements Callable<Integer> {
  @Parameters(paramLabel = SiteArgument.LABEL, description = SiteArgument.DESCRIPTION)
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Mixin RecoveryOptions options = new RecoveryOptions();
  @Mixin RunOptions run = new RunOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    ClusterReader reader = run.applyTo(ssh.reader());
    try (ClusterDescription written = output.await(() -> site.read(reader, options.snapshot()))) {
      return detail.show(output.await(() -> plan(written)), output);
    }
  }

  private RunbookPlan plan(ClusterDescription written) {
    ClusterDescription cluster = SiteArgument.search(written, output.command);
    return new Recording(output, detail, false, options.restore.hold)
        .asking(run.applyTo(options.remedy(cluster, restore -> restore).runbook()))
        .build()
        .plan();
  }
}
