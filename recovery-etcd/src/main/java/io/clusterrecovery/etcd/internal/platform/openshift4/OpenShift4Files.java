package io.clusterrecovery.etcd.internal.platform.openshift4;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a master of OpenShift 4 has what, as the scripts of
 * github.com/openshift/cluster-etcd-operator ({@code bindata/etcd/etcd-common-tools}) know it.
 */
public final class OpenShift4Files {
  /** Where the kubelet looks for manifests. */
  static final String MANIFESTS = "/etc/kubernetes/manifests";

  /** The manifest of etcd's pod. */
  static final String ETCD = "etcd-pod.yaml";

  /** The clients of etcd, in the order of their restart. */
  static final List<String> USERS =
      List.of(
          "kube-apiserver-pod.yaml", "kube-controller-manager-pod.yaml", "kube-scheduler-pod.yaml");

  /** All four. */
  static final List<String> CONTROL_PLANE = Stream.concat(Stream.of(ETCD), USERS.stream()).toList();

  /** etcd's data directory. */
  public static final String DATA = "/var/lib/etcd";

  /** Where {@code cluster-restore.sh} puts the old data and the snapshot. */
  static final String BACKUP = "/var/lib/etcd-backup";

  /** etcd's manifest, where the kubelet looks for it. */
  public static final String ETCD_MANIFEST = MANIFESTS + "/" + ETCD;

  private OpenShift4Files() {}

  /** The namespace of a manifest's pod. */
  static String namespace(String manifest) {
    return "openshift-" + program(manifest);
  }

  /** The container that is what a manifest's pod is for. */
  static String program(String manifest) {
    return manifest.replace("-pod.yaml", "");
  }
}
