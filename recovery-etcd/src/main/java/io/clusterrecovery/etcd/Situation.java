package io.clusterrecovery.etcd;

/** The state of an etcd cluster as a whole. */
public enum Situation {
  /** Every member serves. A {@link Cause} may still keep the control plane from working. */
  HEALTHY,
  /** etcd has quorum, and a member does not serve or is missing. */
  MINORITY_BROKEN,
  /** etcd has no quorum, and a voter has sound data. */
  QUORUM_LOST,
  /** etcd has no quorum, and no voter that answers has sound data. */
  NO_SOUND_DATA,
  /** The hosts have the data of two clusters. */
  TWO_CLUSTERS,
  /** A new, empty cluster has taken the place of the old one. */
  EMPTY_CLUSTER,
  /** Members of one cluster have different data at the same revision. */
  MEMBERS_DISAGREE,
  /** The SDK cannot tell; the summary says why. */
  UNKNOWN
}
