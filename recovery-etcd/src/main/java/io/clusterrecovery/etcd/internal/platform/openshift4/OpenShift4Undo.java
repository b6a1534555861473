package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.internal.shared.host.RunFolder;

/** Puts back what a restore has moved or copied on a master: data, then manifests, then kubelet. */
public final class OpenShift4Undo {
  private OpenShift4Undo() {}

  public static Undo prepare(RemoteHost host, RunId undone, Plan.Builder plan) {
    String folder = RunFolder.of(undone);
    DataUndo data = DataUndo.of(host, OpenShift4Files.DATA, undone, plan);
    data.refuseIfMixedUp(plan);
    boolean aside = host.read(folder + "/manifests/" + OpenShift4Files.ETCD).isPresent();
    Downtime pods =
        new OpenShift4Host(host, folder).group(OpenShift4Files.CONTROL_PLANE).forUndo(data, aside);
    Actions endBackup = Actions.unplanned(run -> RestoreCommand.end(host, undone + "-backup"));
    Actions clean =
        Actions.unplanned(run ->
            runScript(host, "removing copies of the backup", OpenShift4HostScripts.CLEAN, folder));
    Downtime downtime = new Downtime(endBackup.then(pods.stop()), pods.start().then(clean));
    return data.prepare(undone, downtime, () -> moveBack(host, folder), plan);
  }

  /** The old data may be on another file system, from which a rename does not lead back. */
  private static void moveBack(RemoteHost host, String folder) {
    CopyLock.run(
        host,
        "moving etcd's old data back",
        OpenShift4HostScripts.MOVE_BACK,
        OpenShift4Files.DATA,
        folder + "/etcd-data-1");
  }
}
