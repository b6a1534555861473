package io.clusterrecovery.testkit.internal.platform.openshift4;

import io.clusterrecovery.testkit.OpenShift4Layout;
import java.util.List;

/**
 * The differences between the layouts.
 *
 * @param version as {@code /etc/os-release} has it
 * @param etcd the nearest to the release's own that can be had
 * @param assets the folder of what only this layout has of etcd's operator
 * @param own the files in that folder
 */
record OpenShift4Release(String version, String etcd, String assets, List<String> own) {
  private static final OpenShift4Release FROM_4_12 =
      new OpenShift4Release(
          "4.16",
          "3.5.35",
          "from412",
          List.of("cluster-restore.sh", "pod.yaml", "restore-pod.yaml"));

  private static final OpenShift4Release FROM_4_18 =
      new OpenShift4Release(
          "4.21",
          "3.6.16",
          "from418",
          List.of(
              "cluster-restore.sh",
              "disable-etcd.sh",
              "pod.yaml",
              "quorum-restore-pod.yaml",
              "quorum-restore.sh",
              "restore-pod.yaml"));

  static OpenShift4Release of(OpenShift4Layout layout) {
    return switch (layout) {
      case FROM_4_12 -> FROM_4_12;
      case FROM_4_18 -> FROM_4_18;
    };
  }
}
