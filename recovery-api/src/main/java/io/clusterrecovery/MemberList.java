package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The port through which a recovery reads the members of etcd while somebody else changes them,
 * such as an operator. Use {@code EtcdStore}, or your own implementation.
 */
@FunctionalInterface
public interface MemberList {

  /**
   * {@return the members as etcd lists them now}
   *
   * @throws RecoveryException if etcd cannot be asked
   */
  List<Entry> members();

  /**
   * A member in the list.
   *
   * @param name its name; empty as long as it has never started
   * @param peerUrls where other members reach it
   * @param votes whether it counts for quorum; a new member does not at first
   */
  record Entry(String name, List<URI> peerUrls, boolean votes) {
    /** Checks for null, copies the list. */
    public Entry {
      requireNonNull(name, "name");
      peerUrls = List.copyOf(peerUrls);
    }

    /** {@return whether this is the member of that master, by any of its addresses} */
    public boolean isOn(Master master) {
      return MasterIdentity.of(master).isAt(peerUrls);
    }

    @Override
    public String toString() {
      String who =
          name.isEmpty()
              ? "a member that has not started, at "
                  + peerUrls.stream().map(URI::toString).collect(Collectors.joining(", "))
              : name;
      return who + (votes ? " has a vote" : " has no vote yet");
    }
  }
}
