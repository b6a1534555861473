package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;

/**
 * Identifies the Kubernetes cluster that a database belongs to, by the UID of the namespace {@code
 * kube-system}. That namespace is created once with the cluster, and never again.
 *
 * @param prefix where the API server keeps its objects, such as {@code /registry} or {@code
 *     /kubernetes.io}
 * @param uid the namespace's UID
 */
public record ClusterIdentity(String prefix, String uid) {

  /** {@return the words of {@link #toString()}, with control characters as they are} */
  public String phrase() {
    return "%s (objects below %s)".formatted(uid, prefix);
  }

  @Override
  public String toString() {
    return Printable.line(phrase());
  }
}
