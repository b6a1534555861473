package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ToolOfRunningEtcd;
import java.util.List;
import java.util.Optional;

/**
 * Brings a snapshot to the host, and what restores it where the caller brings that along; restores
 * it beside etcd's data, which is not touched.
 */
public final class SnapshotStaging {
  private final Order order;
  private final CheckedHost survivor;
  private final RestorePaths paths;
  private final RestorePrograms programs;
  private final RemoteHost host;

  SnapshotStaging(Order order, CheckedHost survivor, RestorePrograms programs) {
    this.order = order;
    this.survivor = survivor;
    this.paths = survivor.paths();
    this.programs = programs;
    this.host = order.host();
  }

  /** Adds the facts and the refusals. */
  void describe(Plan.Builder plan) {
    programs.describeTool(plan);
    plan.fact(
        "hash check",
        "the SDK compares the SHA-256 of the copy on the host; the restore tool does not check again");
    if (programs.needsRunningEtcd()) {
      plan.add(new ToolOfRunningEtcd());
    }
    RestorePrerequisites.refusals(labelOf(host), survivor.facts(), order.snapshot())
        .forEach(plan::refuse);
    programs.toolRefusals().forEach(plan::refuse);
  }

  /** {@return why the restored data gets no {@link OldMemberGuard}} No etcd could judge it then. */
  Optional<String> whyUnguarded() {
    if (order.gate().oldCluster().isEmpty()) {
      return Optional.of("the old cluster's id is not known");
    }
    return programs
        .whyNoIsolatedEtcd()
        .or(() -> OwnDataRules.whyUnknownLog(labelOf(host), programs.version()));
  }

  /** A tool that does not work on that host is found out before the snapshot is copied. */
  Actions actions() {
    RestorePaths shown = paths.shown();
    Actions copy =
        Actions.of(
            change(host, "copy-snapshot", "copy the snapshot", "not there", shown.snapshot()),
            run -> upload(order.snapshot(), host, paths.snapshot(), run));
    Actions restore =
        Actions.of(
            change(
                host, "restore-aside", "restore the snapshot aside", "not there", shown.restored()),
            this::restore);
    return programs
        .bringTool()
        .then(programs.bringEtcd().onlyIf(whyUnguarded().isEmpty()))
        .then(copy)
        .then(restore)
        .then(programs.removal());
  }

  /** Copies a snapshot to a host; the copy is proven to be what was inspected. */
  public static void upload(Snapshot snapshot, RemoteHost host, String to, RunContext run) {
    RemoteFile copy = host.upload(Upload.of(snapshot.file(), to), run::transferred);
    if (!copy.sha256().equals(snapshot.sha256())) {
      throw run.failure(
          Code.DIGEST_MISMATCH,
          "The snapshot on %s has sha256 %s, but the inspected snapshot has %s."
              .formatted(labelOf(host), copy.sha256(), snapshot.sha256()),
          "The file has changed since the inspection. Run the step again.",
          null);
    }
  }

  private void restore(RunContext run) {
    RestoreCommand.end(host, run.runId());
    runChecked(
        host,
        "removing the data of an earlier attempt",
        Command.of("rm", "-rf", "--", paths.restored()).asRoot());
    RestoreTool tool = programs.tool();
    long revision =
        RestoredRevision.of(order.snapshot().contents().revision(), order.revisionBump(), tool);
    RestoredRevision.write(host, run.runId(), revision);
    List<String> alone =
        RestoreCommand.ofOneMember(
            paths.snapshot(), order.memberName(), order.peerUrl().toString(), order.token());
    RestoreJob.restore(
        host,
        tool,
        RestoreCommand.raising(tool, paths.restored(), alone, order.revisionBump()),
        run);
    if (whyUnguarded().isEmpty()) {
      OldCluster old = order.gate().oldCluster().orElseThrow();
      OldMemberGuard.write(host, paths.restored(), old, run);
      new DataTrial(
              old, order.peerUrl(), revision, order.snapshot().contents().kubernetes().identity())
          .pass(
              programs.isolated(order.memberName(), order.peerUrl()),
              paths.restored(),
              false,
              "Check that the restore tool and the snapshot fit the version of that host's etcd.",
              run);
    }
    survivor.swap().own();
  }
}
