package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A host that an operation was given, and its part in the change.
 *
 * @param member the name that its member should have; empty if the caller has not said
 * @param etcd the way to its etcd; without one, the host's own settings give it
 */
public record KnownHost(
    Optional<String> member, Part part, RemoteHost host, Optional<Supplier<EtcdCluster>> etcd) {
  /** The part of a host in a change. */
  public enum Part {
    STAYS,
    /** The caller has named its member for removal. */
    LEAVES,
    /** The change fences the host, or moves its data aside. */
    IS_EMPTIED,
    /** Likewise, and the host need not have been that member. */
    IS_NEW
  }

  public static KnownHost of(String member, Part part, RemoteHost host) {
    return new KnownHost(Optional.of(member), part, host, Optional.empty());
  }
}
