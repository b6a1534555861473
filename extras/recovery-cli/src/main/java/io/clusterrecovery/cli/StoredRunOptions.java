package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.cli.StoredRun.Asked;
import io.clusterrecovery.cli.site.SiteFile;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** Names a run that was begun. */
final class StoredRunOptions {
  @Parameters(
      paramLabel = "RUN",
      description = "Its name or its folder. 'recover report' lists all.")
  String name = "";

  StoredRun run() throws IOException {
    return StoredRun.find(StoredRun.home(), name);
  }

  /**
   * {@return the recovery as it was asked for}
   *
   * @param fresh names and addresses that replace those of the run's new masters; or none
   */
  static RecoveryAssembler open(StoredRun run, SshOptions ssh, List<String> fresh)
      throws IOException {
    RecoveryOptions options = asked(run, ssh);
    SiteFile site = site(run);
    List<String> corrected = fresh.isEmpty() ? run.correctedNewMasters() : fresh;
    if (!corrected.isEmpty()) {
      options.fresh = corrected;
    }
    try {
      options.fresh(site);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s. To correct it: recover resume %s --new NAME=ADDRESS"
              .formatted(FailureText.of(e), run.name()),
          e);
    }
    return RecoveryAssembler.open(site, options, ssh);
  }

  /** {@return the recovery for a rollback} A mistake in a new master must not prevent that. */
  static RecoveryAssembler openWithoutNewMasters(StoredRun run, SshOptions ssh) throws IOException {
    RecoveryOptions options = asked(run, ssh);
    options.fresh = List.of();
    return RecoveryAssembler.open(site(run), options, ssh);
  }

  /** Also adds the run's options for SSH to those of now. */
  private static RecoveryOptions asked(StoredRun run, SshOptions ssh) throws IOException {
    Asked asked = run.asked();
    CommandLine line = Recover.commandLine(asked.folder());
    line.parseArgs(asked.arguments().toArray(String[]::new));
    RunCommand command = requireNonNull(line.getSubcommands().get("run")).getCommand();
    ssh.askSudo |= command.ssh.askSudo;
    ssh.config = ssh.config == null ? command.ssh.config : ssh.config;
    return command.options;
  }

  private static SiteFile site(StoredRun run) throws IOException {
    return SiteFile.readCopy(run.site(), run.asked().site());
  }
}
