package io.clusterrecovery.k8s.internal.ovn;

/** On which nodes OVN-Kubernetes is renewed. */
public enum OvnScope {
  ALL,
  MASTERS,
  WORKERS;

  /** A master whose host was not given has joined since the restore, and is in neither part. */
  boolean has(String node, OvnNodes known, boolean given) {
    boolean master = given ? !known.isWorker(node) : known.isMaster(node);
    return switch (this) {
      case ALL -> true;
      case MASTERS -> master && given;
      case WORKERS -> !master;
    };
  }
}
