package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.Script;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.time.Duration;
import java.util.List;

/** Puts back what a restore by the script has moved: script, data, manifests, kubelet. */
public final class OpenShift41Undo {
  private final RemoteHost host;
  private final RunId undone;
  private final String runFolder;
  private final DataUndo data;
  private final boolean ranBefore;

  private OpenShift41Undo(RemoteHost host, RunId undone, Plan.Builder plan) {
    this.host = host;
    this.undone = undone;
    this.runFolder = RunFolder.of(undone);
    this.data = DataUndo.of(host, OpenShift41Facts.DATA_DIR, undone, plan);
    this.ranBefore = data.ranBefore();
  }

  public static Undo prepare(RemoteHost host, RunId undone, Plan.Builder plan) {
    OpenShift41Undo undo = new OpenShift41Undo(host, undone, plan);
    OpenShift41Facts facts = undo.facts();
    RestoreScriptJob.Seen script = undo.script();
    for (OpenShift41UndoAction action : OpenShift41UndoAction.left(facts, script, undo.ranBefore)) {
      plan.change(undo.change(action));
      if (action == OpenShift41UndoAction.MOVE_OUT) {
        undo.data.refuseIfMounted(plan);
      }
    }
    if (script.state() == Script.RUNS) {
      plan.note(
          "The SDK stops the script first, and then makes only those changes that are needed.");
    }
    return new Undo(OpenShift41UndoAction.stage(facts, script), undo::carryOut);
  }

  private OpenShift41Facts facts() {
    return OpenShift41Facts.of(host, runFolder);
  }

  private RestoreScriptJob.Seen script() {
    return RestoreScriptJob.of(host, undone, Duration.ofMinutes(1)).look();
  }

  private void carryOut(RunContext run) {
    if (script().state() == Script.RUNS) {
      run.change(
          change(OpenShift41UndoAction.KILL_SCRIPT),
          () -> host.find(RestoreCommand.jobName(undone)).orElseThrow().stop());
    }
    OpenShift41Facts now = facts();
    for (OpenShift41UndoAction action : OpenShift41UndoAction.left(now, script(), ranBefore)) {
      Permissions.of(run).setCheckDue(action == OpenShift41UndoAction.START);
      run.change(change(action), () -> act(action, now));
    }
    requireAsBefore(run);
    RestoreCommand.end(host, undone);
    OpenShift41HostScripts.archiveAssets(host, runFolder + "/assets");
    runScript(host, "removing the script's records", OpenShift41HostScripts.FORGET, runFolder);
    data.dropAside();
  }

  private void act(OpenShift41UndoAction action, OpenShift41Facts now) {
    switch (action) {
      case KILL_SCRIPT -> throw new IllegalStateException("the script runs again");
      case STOP -> {
        runScript(
            host,
            "moving manifests aside",
            OpenShift41HostScripts.MANIFESTS_ASIDE,
            StaticPodFiles.asideIn(runFolder));
        runScript(host, "stopping all containers", OpenShift41HostScripts.STOP_ALL);
      }
      case MOVE_OUT -> data.moveRestoredOut();
      case MOVE_BACK -> {
        OpenShift41HostScripts.takeCopyIn(host, runFolder);
        CopyLock.run(
            host,
            "moving etcd's old data back",
            OpenShift41HostScripts.MOVE_OLD_BACK,
            runFolder + "/etcd-data-1");
      }
      case START -> start(now);
    }
  }

  /** Nothing is awaited: without quorum neither etcd nor an API server gets ready. */
  private void start(OpenShift41Facts now) {
    runScript(
        host,
        "moving manifests back",
        OpenShift41HostScripts.MANIFESTS_BACK,
        StaticPodFiles.asideIn(runFolder));
    OpenShift41HostScripts.putBack(host, OpenShift41UndoAction.toPutBack(now));
    if (ranBefore) {
      runScript(host, "starting the kubelet", OpenShift41HostScripts.START_KUBELET);
    }
  }

  private void requireAsBefore(RunContext run) {
    OpenShift41Facts now = facts();
    List<String> missing =
        now.lacking().stream().filter(name -> !now.manifests().containsKey(name)).toList();
    if (!missing.isEmpty()) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "These manifests are missing on %s: %s."
              .formatted(labelOf(host), String.join(", ", missing)),
          "Look for them in %s and %s.".formatted(runFolder, OpenShift41Facts.ASSETS),
          null);
    }
  }

  private Change change(OpenShift41UndoAction action) {
    return switch (action) {
      case KILL_SCRIPT ->
          data.change("kill-script", "stop etcd-snapshot-restore.sh", "running", "stopped");
      case STOP ->
          data.change(
              "stop", "stop kubelet and all containers", "as the script left them", "stopped");
      case MOVE_OUT ->
          data.change(
              "move-out",
              "move the restored data aside",
              "/var/lib/etcd/member",
              "/var/lib/cluster-recovery/RUN/etcd-restored-undone-1");
      case MOVE_BACK ->
          data.change(
              "move-back",
              "move the old data back",
              "the copy that the script made",
              "/var/lib/etcd/member");
      case START ->
          data.change(
              "start",
              "put the manifests and kubelet back",
              "aside, stopped",
              "as before the restore");
    };
  }
}
