package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataSwap;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.etcd.internal.platform.RestoredRevision;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A copy of etcd's data, made beside it while etcd is stopped, and then made a cluster of one. Only
 * the copy ever starts with {@code --force-new-cluster}. So a crash or a reboot leaves either the
 * old data or the new, and none that is forced once more after it has grown.
 */
record OwnDataCopy(
    RemoteHost host, Supplier<HostInventory> programs, RestorePaths paths, DataSwap swap) {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /**
   * Arguments: data directory, where the copy goes. Links are followed: etcd would write to the old
   * log through a link in the copy.
   */
  private static final String COPY =
      """
      set -eu
      umask 077
      rm -rf -- "$2"
      mkdir -p -- "$2"
      cp -aL --reflink=auto -- "$1/member" "$2/member"
      sync
      """;

  Actions prepare(EtcdUnit unit, EtcdProgram program, URI peerUrl, Plan.Builder plan) {
    program
        .version()
        .ifPresent(version -> plan.fact("etcd program", program.path() + ", " + version));
    String forced = ForcedEtcd.text(program.path(), paths.restored(), peerUrl, unit, quotaOf(unit));
    Change copy =
        change(
            host, "copy", "copy the data", paths.dataDir() + "/member", paths.shown().restored());
    Change force =
        change(
            host,
            "force",
            "start a separate etcd on the copy, with --force-new-cluster",
            "members without quorum",
            "one member");
    return Actions.of(copy, this::make).then(Actions.of(force, run -> force(forced, run)));
  }

  /**
   * A script that starts etcd may give it a quota that the unit does not show. An unknown quota
   * must not raise NOSPACE in the copy.
   */
  private DatabaseQuota quotaOf(EtcdUnit unit) {
    return DatabaseQuota.ofFlag(unit.settings().value(DatabaseQuota.SETTING))
        .filter(DatabaseQuota::set)
        .or(() -> DatabaseQuota.among(EtcdInstance.in(host, programs.get(), unit.dataDirectory())))
        .orElse(DatabaseQuota.UNLIMITED);
  }

  /** An earlier attempt's copy may be older than the data, so this copies anew. */
  private void make(RunContext run) {
    RestoreCommand.end(host, run.runId());
    new ForcedEtcd(host).end(run);
    Command copy = HostScripts.sh(COPY, paths.dataDir(), paths.restored());
    CommandResult result =
        host.start(RestoreCommand.jobName(run.runId()), copy.asRoot().limit(LIMIT))
            .follow(0, run.within(LIMIT), line -> run.line(line.text()));
    if (!result.succeeded()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "The data of etcd could not be copied on %s: %s."
              .formatted(labelOf(host), result.summary()),
          "Correct the cause on that host.",
          null);
    }
    RestoreCommand.end(host, run.runId());
  }

  /**
   * Makes it a cluster of one, and proves that before anything is replaced.
   *
   * @param unit the text of the unit that does it
   */
  private void force(String unit, RunContext run) {
    new ForcedEtcd(host).run(unit, run);
    swap.own();
    try {
      HostDatabase made = HostDatabase.read(host, paths.restored());
      requireAlone(made.current(), run);
      RestoredRevision.write(host, run.runId(), made.revision());
    } catch (IOException e) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "The copy of etcd's data on %s cannot be read: %s."
              .formatted(labelOf(host), FailureText.of(e)),
          "Restore from a snapshot.",
          e);
    }
  }

  private void requireAlone(List<EtcdMember> members, RunContext run) {
    if (members.size() != 1) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "After a start with --force-new-cluster, the copy of etcd's data should have one member, but it has %s."
              .formatted(MemberName.labels(members)),
          "Restore from a snapshot.",
          null);
    }
  }
}
