package io.clusterrecovery.k8s.internal.ovn;

/** On which nodes OVN-Kubernetes is renewed. */
public enum OvnScope {
  ALL,
  MASTERS,
  WORKERS;

  boolean has(boolean worker) {
    return this == ALL || worker == (this == WORKERS);
  }
}
