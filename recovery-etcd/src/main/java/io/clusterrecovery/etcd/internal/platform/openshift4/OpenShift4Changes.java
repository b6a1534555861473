package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.platform.RestoreSequence;
import io.clusterrecovery.internal.shared.host.RunFolder;

/**
 * The changes of a restore by the release's scripts, by their stable ids; the same for every run.
 *
 * @param host the survivor
 * @param source what is restored
 */
record OpenShift4Changes(RemoteHost host, OpenShift4Source source) {
  private static final String RUN = RunFolder.ROOT + "/RUN";

  Change of(OpenShift4Action action) {
    return switch (action) {
      case PULL -> change("pull", "pull etcd's image", "not there", "on the host");
      case SAVE -> change("save", "run cluster-backup.sh --force", "not there", RUN + "/backup");
      case UPLOAD -> change("copy-backup", "copy the backup", "not there", RUN + "/backup");
      case STOP ->
          change(
              "stop",
              "move the manifests aside, stop kubelet and the control plane",
              "as it is",
              "stopped");
      case COPY_DATA ->
          change("copy-aside", "copy the data aside", OpenShift4Files.DATA, RUN + "/etcd-data-1");
      case MOVE_DATA ->
          change(
              "move-aside", "move the old data aside", OpenShift4Files.DATA, RUN + "/etcd-data-1");
      case TIDY ->
          change(
              "tidy",
              "move the files of earlier restores aside",
              OpenShift4Files.DATA + ", " + OpenShift4Files.BACKUP,
              RUN + "/leftovers-1");
      case RUN_SCRIPT ->
          change("script", "run " + source.script(), "stopped", "ready to become a cluster of one");
      case START -> change("start", "start kubelet with etcd alone", "stopped", "a cluster of one");
      case USUAL_POD ->
          change(
              "usual-pod",
              "start etcd by its usual manifest",
              "pod of " + source.script(),
              OpenShift4Files.ETCD_MANIFEST + " as before");
    };
  }

  private Change change(String id, String what, String from, String to) {
    return RestoreSequence.change(host, id, what, from, to);
  }
}
