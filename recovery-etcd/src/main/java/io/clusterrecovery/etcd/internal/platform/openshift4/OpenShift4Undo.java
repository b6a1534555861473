package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import java.util.ArrayList;
import java.util.List;

/** Puts back what a restore has moved or copied on a master: data, then manifests, then kubelet. */
public final class OpenShift4Undo {

  private final RemoteHost host;
  private final RunId undone;
  private final String folder;
  private final DataUndo data;
  private final OpenShift4Host pods;
  private final boolean halfWay;

  private OpenShift4Undo(RemoteHost host, RunId undone, Plan.Builder plan) {
    this.host = host;
    this.undone = undone;
    this.folder = RunFolder.of(undone);
    this.data = DataUndo.of(host, OpenShift4Files.DATA, undone, plan);
    this.pods = new OpenShift4Host(host, folder);
    OpenShift4Facts facts = OpenShift4Facts.of(host, folder);
    boolean aside = host.read(folder + "/manifests/" + OpenShift4Files.ETCD).isPresent();
    this.halfWay = aside || (data.ranBefore() && !facts.kubeletRuns());
  }

  public static Undo prepare(RemoteHost host, RunId undone, Plan.Builder plan) {
    OpenShift4Undo undo = new OpenShift4Undo(host, undone, plan);
    if (undo.data.isRestored()) {
      undo.data.refuseIfMounted(plan);
    }
    undo.planned().forEach(plan::change);
    return new Undo(undo.data.stage(), undo::carryOut);
  }

  private List<Change> planned() {
    List<Change> all = new ArrayList<>();
    if (data.isMoved()) {
      all.add(stop());
      all.addAll(data.planned());
    }
    if (data.isMoved() || halfWay) {
      all.add(start());
    }
    return all;
  }

  private void carryOut(RunContext run) {
    RestoreCommand.end(host, undone);
    RestoreCommand.end(host, undone + "-backup");
    if (data.isMoved()) {
      run.change(stop(), () -> pods.stop(OpenShift4Files.CONTROL_PLANE, folder + "/unit-was", run));
      for (Change change : data.planned()) {
        run.change(change, () -> move(change));
      }
    }
    if (data.isMoved() || halfWay) {
      run.change(start(), this::putBack);
    }
    runScript(host, "removing copies of the backup", OpenShift4HostScripts.CLEAN, folder);
    data.dropAside();
  }

  /** The old data may be on another file system, from which a rename does not lead back. */
  private void move(Change change) {
    if (change.id().startsWith("rollback/move-out")) {
      data.moveRestoredOut();
      return;
    }
    CopyLock.run(
        host,
        "moving etcd's old data back",
        OpenShift4HostScripts.MOVE_BACK,
        OpenShift4Files.DATA,
        folder + "/etcd-data-1");
  }

  /** Nothing is awaited: without quorum neither etcd nor an API server gets ready. */
  private void putBack() {
    pods.moves("manifests").back(OpenShift4Files.CONTROL_PLANE);
    if (data.ranBefore()) {
      pods.startKubelet();
    }
  }

  private Change stop() {
    return data.change("stop", "stop kubelet and the control plane", "a cluster of one", "stopped");
  }

  private Change start() {
    return data.change(
        "start", "put the manifests and kubelet back", "aside, stopped", "as before the restore");
  }
}
