package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The survivor's own data, or why it is not known. */
public sealed interface SurvivorData {

  /** It was read, from that data directory. */
  record Read(HostDatabase data, String directory) implements SurvivorData {}

  /**
   * It was not; the reason continues "the survivor's own data is not known: …".
   *
   * @param disconnected whether the connection has failed, which says nothing about the data
   */
  record Unread(String why, boolean damaged, boolean disconnected) implements SurvivorData {
    public Unread(String why) {
      this(why, false, false);
    }
  }

  static SurvivorData of(RemoteHost host, RestoreMethod method) {
    return in(host, () -> method.dataDirectory(host));
  }

  static SurvivorData in(RemoteHost host, Supplier<Optional<String>> dataDirectory) {
    try {
      Optional<String> directory = dataDirectory.get();
      return directory.isEmpty()
          ? new Unread("the data directory is unknown")
          : new Read(HostDatabase.read(host, directory.get()), directory.get());
    } catch (IOException | RecoveryException e) {
      return new Unread(
          FailureText.of(e),
          SteadyRead.provesDamage(e),
          e instanceof RecoveryException failure && FailedObservation.isDisconnected(failure));
    }
  }

  default List<EtcdMember> members() {
    return this instanceof Read read ? read.data().members() : List.of();
  }

  /** A living etcd's list, with the votes that its data tells. */
  default List<EtcdMember> corrected(List<EtcdMember> listed) {
    return this instanceof Read read ? read.data().stored().corrected(listed) : listed;
  }

  /** Why it does not tell who votes; empty if it does. */
  default String votersUnknown() {
    return this instanceof Read read ? read.data().stored().why() : ((Unread) this).why();
  }

  default Optional<ClusterIdentity> identity() {
    return this instanceof Read read ? read.data().identity() : Optional.empty();
  }

  default Optional<Instant> newest() {
    return this instanceof Read read ? read.data().newest() : Optional.empty();
  }

  /** Its newest revision; 0 if it is not known. */
  default long revision() {
    return this instanceof Read read ? read.data().revision() : 0;
  }

  /** The size of its database, in bytes; 0 if that is not known. */
  default long size() {
    return this instanceof Read read ? read.data().size() : 0;
  }

  /** The data's position is a note: a survivor that starts anew may still apply its log. */
  default void tell(Plan.Builder plan) {
    if (this instanceof Read read) {
      plan.fact(
          "survivor's cluster",
          identity()
              .map(id -> "the namespace kube-system has the uid " + id.phrase())
              .orElse("unknown: the data has no readable namespace kube-system"));
      plan.note(
          "The survivor's own data is at revision %s, raft index %s."
              .formatted(read.data().revision(), read.data().consistentIndex()));
    } else if (this instanceof Unread unread) {
      plan.fact("survivor's cluster", "unknown, because its data could not be read");
      // The reason can differ between two looks, so the fingerprint must not have it.
      plan.note("The survivor's data could not be read: " + unread.why());
    }
  }
}
