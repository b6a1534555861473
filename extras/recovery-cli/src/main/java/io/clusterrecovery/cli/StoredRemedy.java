package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.cli.StoredRun.Asked;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.Remedy;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The remedy of a stored run, as it was asked for, with its connections. */
final class StoredRemedy implements AutoCloseable {
  private final StoredRun run;
  private final RemedyCommand command;
  private final ClusterDescription cluster;
  private final Remedy remedy;

  private StoredRemedy(
      StoredRun run, RemedyCommand command, ClusterDescription cluster, Remedy remedy) {
    this.run = run;
    this.command = command;
    this.cluster = cluster;
    this.remedy = remedy;
  }

  /**
   * {@return the remedy, to be resumed}
   *
   * @param fresh names and addresses that replace those of the run's new masters; or none
   * @param release whether the controllers may start whatever has held them
   */
  static StoredRemedy open(
      StoredRun run,
      SshOptions ssh,
      LimitOptions limits,
      List<String> fresh,
      KeepOption keep,
      boolean release)
      throws IOException {
    RemedyCommand command = asked(run, ssh);
    command.run.limits.override(limits);
    command.restoreOptions().ifPresent(options -> options.release = release);
    List<String> corrected = fresh.isEmpty() ? run.correctedNewMasters() : fresh;
    if (!corrected.isEmpty()) {
      command.correctNewMasters(corrected);
    }
    Optional<String> kept = keep.master == null ? run.keptCluster() : Optional.of(keep.master);
    kept.ifPresent(command::keepClusterOf);
    try {
      return open(run, command, ssh);
    } catch (InvalidSiteException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      if (keep.master != null) {
        throw e;
      }
      throw new IllegalArgumentException(
          "%s. To correct a new master: recover resume %s --new NAME=ADDRESS"
              .formatted(FailureText.of(e), run.name()),
          e);
    }
  }

  /** {@return the remedy, to be rolled back} A mistake in a new master must not prevent that. */
  static StoredRemedy openForRollback(StoredRun run, SshOptions ssh) throws IOException {
    RemedyCommand command = asked(run, ssh);
    if (command.restoreOptions().isEmpty()) {
      throw refused(
          Code.NOTHING_TO_ROLL_BACK,
          "Run %s has restored nothing.".formatted(run.name()),
          "Resume it, or give it up with '%s'.".formatted(WaysOn.abandon(run)));
    }
    try (ClusterDescription cluster = describe(run, command, ssh)) {
      if (cluster.hosts().stream()
          .filter(host -> host.runs(ClusterHost.Role.ETCD))
          .allMatch(host -> command.lost().contains(host.name()))) {
        throw Refusals.noEarlierState("The host of run " + run.name());
      }
    }
    command.restoreOptions().get().backup.unread = true;
    command.correctNewMasters(List.of());
    return open(run, command, ssh);
  }

  private static StoredRemedy open(StoredRun run, RemedyCommand command, SshOptions ssh)
      throws IOException {
    ClusterDescription cluster = describe(run, command, ssh);
    try {
      return new StoredRemedy(run, command, cluster, command.remedy(cluster));
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** {@return the cluster of a run} Connects to nothing. */
  static ClusterDescription describe(StoredRun run, SshOptions ssh) throws IOException {
    return describe(run, asked(run, ssh), ssh);
  }

  private static ClusterDescription describe(StoredRun run, RemedyCommand command, SshOptions ssh)
      throws IOException {
    return command.run.applyTo(ssh.reader()).readCopy(run.site(), run.asked().site());
  }

  /** {@return the command that began a run} */
  static RemedyCommand asked(StoredRun run) throws IOException {
    Asked asked = run.asked();
    return Recover.commandLine(asked.folder())
        .parseArgs(asked.arguments().toArray(String[]::new))
        .subcommand()
        .commandSpec()
        .commandLine()
        .getCommand();
  }

  /** Also adds the run's options for SSH to those of now. */
  private static RemedyCommand asked(StoredRun run, SshOptions ssh) throws IOException {
    RemedyCommand command = asked(run);
    ssh.inherit(command.ssh);
    command.resumeAs(run);
    return command;
  }

  /** {@return a new builder of the runbook, with the run's journal} */
  Runbook.Builder runbook() {
    return command.run.applyTo(remedy.runbook(run.journal()));
  }

  QuorumRestorer restorer() {
    return remedy.restorer().orElseThrow();
  }

  /** {@return the names that the run's own plan has given to the hosts} */
  MasterNames masterNames() {
    return MasterNames.in(
        RunHistory.read(run.journal()).accepted().map(RunbookPlan::plans).orElse(List.of()));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
