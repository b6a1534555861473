package io.clusterrecovery.cli;

import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.cli.StoredRun.Asked;
import io.clusterrecovery.cli.site.SiteFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "run",
    sortOptions = false,
    customSynopsis = {
      "recover run SITE.yaml --lost=MASTER,... (--own-data | --snapshot=FILE)",
      "                   [--new=NAME=ADDRESS]... [OPTIONS]"
    },
    description = {
      "Recover a control plane. Shows the plan and asks before it changes anything.",
      "Without new masters, only quorum is restored. Run it again with them later."
    })
final class RunCommand implements Callable<Integer> {
  @Mixin RecoveryOptions options = new RecoveryOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin Acceptance acceptance = new Acceptance();
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();

  @Override
  public Integer call() throws Exception {
    SiteFile site = SiteFile.read(options.site);
    try (RecoveryAssembler recovery = RecoveryAssembler.open(site, options, ssh)) {
      Recording recording = new Recording(output, acceptance.interactive());
      RunbookPlan plan = recording.asking(recovery.runbook()).build().plan();
      return recording.decide(plan, detail, acceptance, () -> run(recovery, recording, plan));
    }
  }

  private int run(RecoveryAssembler recovery, Recording recording, RunbookPlan plan)
      throws IOException {
    StoredRun run = StoredRun.create(StoredRun.home(), asked(), Instant.now());
    return recording.of(
        run, Recording.Part.RECOVERY, recovery.runbook(run.journal()), book -> book.run(plan));
  }

  private Asked asked() {
    List<String> arguments =
        output.command.commandLine().getParseResult().originalArgs().stream().toList();
    return new Asked(arguments, Path.of("").toAbsolutePath(), options.site);
  }
}
