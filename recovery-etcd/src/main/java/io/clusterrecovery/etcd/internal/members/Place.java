package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One machine on which another member of the cluster may run. Only its addresses identify it: a new
 * host can have the same name.
 *
 * @param label how a screen names it
 * @param member has each URL at which it may answer
 * @param login the way to its host, where a look there can show more than the ports do
 */
public record Place(Kind kind, String label, EtcdMember member, Optional<RemoteHost> login) {

  /** What was found at a place, the weakest sign first. */
  public enum Sign {
    NONE,
    /** A host that lets the SDK in, and runs no etcd. */
    HOST,

    /** An etcd that has shown that it is not of this cluster. */
    STRANGER,
    /** Something that has not shown what it is, such as an open peer port. */
    UNIDENTIFIED,
    /** A member of this cluster, or any etcd on one of its masters. */
    MEMBER,
    /** Such a member, which has a leader. */
    QUORUM
  }

  /** Why a place is on the list, and the weakest sign there that stops the SDK. */
  public enum Kind {
    /**
     * A member or master that the person has given up. Before the start, that word is false if any
     * etcd runs there. Afterwards, its address may go to somebody else.
     */
    LOST(Sign.STRANGER, Sign.UNIDENTIFIED),
    /** A master that is fenced. After the start, its join stops a member that has no quorum. */
    REJOINING(Sign.STRANGER, Sign.QUORUM),
    /** An address that a master's member had, and that its host lacks. */
    OLD_ADDRESS(Sign.UNIDENTIFIED, Sign.UNIDENTIFIED),

    /** A member that was removed, or that an earlier restore has dropped, perhaps years ago. */
    DROPPED(Sign.QUORUM, Sign.QUORUM);

    private final Sign beforeStart;
    private final Sign afterStart;

    Kind(Sign beforeStart, Sign afterStart) {
      this.beforeStart = beforeStart;
      this.afterStart = afterStart;
    }

    /**
     * {@return whether this sign means that another part of the old cluster runs}
     *
     * @param started whether the restored data serves already
     */
    public boolean isStoppedBy(Sign sign, boolean started) {
      return sign.compareTo(started ? afterStart : beforeStart) >= 0;
    }
  }

  /** {@return the label, with an address unless it has one} */
  public String labelWithAddress() {
    List<String> hosts = Places.urls(member).map(Urls::host).toList();
    return hosts.stream().anyMatch(label::contains)
        ? label
        : "%s (%s)"
            .formatted(
                label, hosts.stream().filter(Master::isIpAddress).findFirst().orElse(hosts.get(0)));
  }

  /** {@return the client URLs at which it may answer} */
  public List<URI> endpoints(URI usual) {
    return ports(usual).stream().map(Ports::client).distinct().toList();
  }

  /** The two ports at one of a place's addresses. A client URL can have an address of its own. */
  record Ports(Optional<URI> peer, URI client) {}

  /**
   * {@return the ports to try} Only a client port can show whose a peer port is.
   *
   * @param usual the survivor's endpoint, for a member that has published no client URL
   */
  List<Ports> ports(URI usual) {
    List<Ports> ports = new ArrayList<>();
    for (URI peer : member.peerUrls()) {
      URI client =
          member.clientUrls().stream()
              .filter(url -> Urls.host(url).equals(Urls.host(peer)))
              .findFirst()
              .orElseGet(() ->
                  Urls.at(Urls.host(peer), member.clientUrls().stream().findFirst().orElse(usual)));
      ports.add(new Ports(Optional.of(peer), client));
    }
    for (URI client : member.clientUrls()) {
      // Loopback means the survivor itself, unless all members share its host.
      if (!Urls.isLoopback(client)
          && ports.stream().noneMatch(one -> one.client().equals(client))) {
        ports.add(new Ports(Optional.empty(), client));
      }
    }
    return ports;
  }
}
