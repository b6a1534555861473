package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.MembershipObserver;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.memberdata.UsualData;
import io.clusterrecovery.etcd.internal.restore.RestoreProgress;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A member as a cluster lists it.
 *
 * @param id its id, in hexadecimal without leading zeros, as etcd prints it
 * @param name its name; empty as long as it has never started
 * @param peerUrls where other members reach it
 * @param clientUrls where clients reach it; empty as long as it has never started
 * @param role whether it votes
 */
public record EtcdMember(
    String id, String name, List<URI> peerUrls, List<URI> clientUrls, Role role) {

  /** Whether a member votes. */
  public enum Role {
    /** It counts for quorum. */
    VOTER,
    /** It receives the data and does not count for quorum. */
    LEARNER
  }

  /** Copies the lists. */
  public EtcdMember {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }

  /**
   * {@return the members that the data on a host lists} Works while etcd is down, and while an
   * unfinished restore has moved that data aside. Changes nothing.
   *
   * @param method how etcd runs there; it gives the data directory
   * @throws RefusedException if the data cannot be read
   */
  public static List<EtcdMember> listedOn(RemoteHost host, RestoreMethod method) {
    SurvivorData data = SurvivorData.of(host, method);
    if (data instanceof SurvivorData.Unread unread) {
      List<EtcdMember> aside =
          SurvivorData.in(host, () -> RestoreProgress.findDataAside(host, method)).members();
      if (!aside.isEmpty()) {
        return aside;
      }
      throw refused(
          unread.disconnected() ? Code.HOST_UNREACHABLE : Code.FILE_UNREADABLE,
          "The data of etcd on %s cannot be read: %s.".formatted(labelOf(host), unread.why()),
          unread.disconnected()
              ? "Check the connection to that host, and try again."
              : "Check that this host is a master, and that its etcd has data.");
    }
    return data.members();
  }

  /**
   * {@return the members that data in {@code /var/lib/etcd} lists; none without readable data} For
   * a host that has lost etcd's settings. Changes nothing.
   */
  public static List<EtcdMember> listedInUsualFolder(RemoteHost host) {
    return UsualData.readMembers(host);
  }

  /**
   * {@return the members that a running etcd lists} Needs no quorum, and changes nothing.
   *
   * @throws RefusedException if no endpoint answers
   */
  public static List<EtcdMember> listedBy(EtcdCluster cluster) {
    return new MembershipObserver(EtcdEndpoints.of(cluster)).members();
  }

  /** {@return whether it has ever started} */
  public boolean started() {
    return !name.isEmpty();
  }

  /** {@return whether it counts for quorum} */
  public boolean votes() {
    return role == Role.VOTER;
  }

  /** {@return the words of {@link #toString()}, with control characters as they are} */
  public String phrase() {
    return "%s %s (%s) at %s"
        .formatted(
            votes() ? "voter" : "learner", started() ? name : "that has not started", id, peers());
  }

  @Override
  public String toString() {
    return Printable.line(phrase());
  }

  private String peers() {
    return peerUrls.stream().map(URI::toString).collect(Collectors.joining(", "));
  }
}
