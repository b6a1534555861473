package io.clusterrecovery.etcd.internal.platform.openshift41;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.platform.RestoreSequence;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;

/**
 * The changes of a restore by the script, by their stable ids; the same for every run.
 *
 * @param host the survivor
 */
record OpenShift41Changes(RemoteHost host) {
  private static final String RUN = RunFolder.ROOT + "/RUN";

  Change of(OpenShift41Action action, List<String> putBack) {
    return switch (action) {
      case PUT_MANIFESTS_BACK ->
          change(
              "manifests-back",
              "put back the manifests that an earlier run of the script moved away",
              OpenShift41Facts.ASSETS + "/manifests-stopped",
              OpenShift41Facts.MANIFESTS + ": " + String.join(", ", putBack));
      case TAKE_COPY_IN ->
          change(
              "take-copy-in",
              "move the only copy of the old data to the folder of this run",
              OpenShift41Facts.ASSETS + "/backup/etcd",
              RUN + "/etcd-data-1");
      case ARCHIVE_ASSETS ->
          change(
              "archive-assets",
              "move the folder of earlier script runs aside",
              OpenShift41Facts.ASSETS,
              RUN + "/assets-before-1");
      case END_ETCD ->
          change(
              "end-etcd",
              "stop etcd's pod, because the kubelet does not run",
              "running",
              "stopped");
      case UPLOAD ->
          change("copy-snapshot", "copy the snapshot", "not there", RUN + "/snapshot.db");
      case RUN_SCRIPT ->
          change(
              "script",
              "run etcd-snapshot-restore.sh",
              "as it is",
              "a cluster of one; all containers of the host were stopped, including workloads");
      case PUT_RIGHT ->
          change(
              "put-right",
              "put back the manifests, and start kubelet again",
              "stopped by the script",
              "as before");
      case KEEP ->
          change(
              "keep",
              "keep the files that the script left",
              OpenShift41Facts.ASSETS,
              RUN + "/etcd-data-1 and assets-1");
    };
  }

  /** The change that the running script may need. */
  Change help() {
    return change(
        "end-etcd-for-script",
        "stop kubelet and etcd's pod, if the kubelet does not stop the pod within a minute",
        "may still run",
        "stopped");
  }

  private Change change(String id, String what, String from, String to) {
    return RestoreSequence.change(host, id, what, from, to);
  }
}
