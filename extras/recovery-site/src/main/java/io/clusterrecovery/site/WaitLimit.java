package io.clusterrecovery.site;

/**
 * The long waits of a recovery whose limits can be set. {@code docs/limits.md} has their defaults.
 */
public enum WaitLimit {
  /** The restored etcd reads and writes. */
  RESTORE,

  /** A new member of etcd is in sync. */
  SYNC,

  /** The API, its controllers and the nodes are ready. */
  NODES,

  /** The client certificates of new masters are issued. */
  CERTIFICATES,

  /** A change of DNS reaches all name servers. */
  DNS,

  /** New targets of the load balancer are healthy. */
  TARGETS,

  /** OpenShift's Machine API makes a new Machine. */
  MACHINES,

  /** OpenShift's operators let etcd grow, roll out, or become stable. */
  OPERATORS
}
