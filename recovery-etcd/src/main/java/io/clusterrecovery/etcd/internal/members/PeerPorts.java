package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.internal.shared.host.PortProbe;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks, from a host, whether the peer ports of members accept connections. Members reach each other
 * by that host's resolver and routes, so the view of this machine does not count.
 */
public final class PeerPorts {

  private PeerPorts() {}

  /**
   * Asks all ports at the same time, 3 seconds at most.
   *
   * @throws RefusedException if the host cannot ask: then nothing is known of the members
   */
  public static Map<URI, PeerPort> ask(RemoteHost from, List<EtcdMember> members) {
    return askAt(from, members.stream().flatMap(m -> m.peerUrls().stream()).toList());
  }

  /** Likewise, for any URLs. */
  public static Map<URI, PeerPort> askAt(RemoteHost from, List<URI> urls) {
    return byUrl(urls, PortProbe.ask(from, places(urls)));
  }

  /** Likewise for hosts that may well be off; see {@link PortProbe#watch}. */
  public static Map<URI, PeerPort> watch(RemoteHost from, List<URI> urls, Duration limit) {
    return byUrl(urls, PortProbe.watch(from, places(urls), limit));
  }

  private static List<PortProbe.Place> places(List<URI> urls) {
    return urls.stream().map(url -> new PortProbe.Place(Urls.host(url), Urls.port(url))).toList();
  }

  private static Map<URI, PeerPort> byUrl(List<URI> urls, List<PortProbe.Answer> answers) {
    Map<URI, PeerPort> ports = new HashMap<>();
    for (int i = 0; i < urls.size(); i++) {
      ports.put(urls.get(i), port(answers.get(i)));
    }
    return ports;
  }

  private static PeerPort port(PortProbe.Answer answer) {
    return switch (answer) {
      case OPEN -> PeerPort.OPEN;
      case SILENT -> PeerPort.SILENT;
      case UNRESOLVED -> PeerPort.UNRESOLVED;
    };
  }

  public static PeerPort of(EtcdMember member, Map<URI, PeerPort> ports) {
    return member.peerUrls().stream()
        .map(url -> ports.getOrDefault(url, PeerPort.NOT_ASKED))
        .min(Enum::compareTo)
        .orElse(PeerPort.NOT_ASKED);
  }
}
