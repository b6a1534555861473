package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import java.time.Instant;
import java.util.Optional;

/** The progress of the etcd on one host. Immutable. */
public sealed interface SurvivorState {

  /** {@return the name of its member} */
  String name();

  /** The source of this information. */
  enum Source {
    /** The host's etcd answered. */
    ETCD,
    /**
     * The host's etcd does not answer, so its files were read. When that etcd starts, it may still
     * apply entries from its log.
     */
    OWN_DATA
  }

  /**
   * The progress is known.
   *
   * @param name the name of its member
   * @param clusterId the id of its etcd cluster, in hexadecimal as etcd prints it
   * @param identity the Kubernetes cluster that the data belongs to; empty if that cannot be read
   * @param role whether it votes
   * @param commitIndex the highest raft index that this member knows to be committed
   * @param revision its newest revision
   * @param newest the newest time in its newest revisions, if any can be read
   * @param source the source of this information
   */
  record Known(
      String name,
      String clusterId,
      Optional<ClusterIdentity> identity,
      EtcdMember.Role role,
      long commitIndex,
      long revision,
      Optional<Instant> newest,
      Source source)
      implements SurvivorState {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }

  /**
   * The progress is unknown.
   *
   * @param name the name of its member
   * @param why the reason, as a sentence without its final period
   */
  record Unknown(String name, String why) implements SurvivorState {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }
}
