package io.clusterrecovery.etcd.internal.members;

import static io.clusterrecovery.internal.shared.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.internal.shared.HostScripts;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks, from a host, whether the peer ports of members accept connections. Members reach each other
 * by that host's resolver and routes, so the view of this machine does not count.
 */
public final class PeerPorts {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** Arguments: host and port in turn. Prints "INDEX open" or "INDEX unresolved". */
  private static final String SCRIPT = HostScripts.load(PeerPorts.class, "peer-ports.sh");

  private PeerPorts() {}

  /**
   * Asks all ports at the same time, 3 seconds at most.
   *
   * @throws RefusedException if the host cannot ask: then nothing is known of the members
   */
  public static Map<URI, PeerPort> ask(RemoteHost from, List<EtcdMember> members) {
    return askAt(from, members.stream().flatMap(m -> m.peerUrls().stream()).toList());
  }

  /** {@return whether another port accepts connections where a member has its peer port} */
  static boolean isOpenAtHostOf(EtcdMember member, int port, RemoteHost from) {
    List<URI> urls =
        member.peerUrls().stream()
            .map(url -> URI.create(url.toString().replaceFirst("(:\\d+)?/?$", ":" + port)))
            .toList();
    return askAt(from, urls).containsValue(PeerPort.OPEN);
  }

  /** Likewise, for any URLs. */
  public static Map<URI, PeerPort> askAt(RemoteHost from, List<URI> urls) {
    if (urls.isEmpty()) {
      return Map.of();
    }
    List<String> arguments = new ArrayList<>();
    for (URI url : urls) {
      arguments.add(Urls.host(url));
      arguments.add(String.valueOf(Urls.port(url)));
    }
    CommandResult result = from.run(HostScripts.bash(SCRIPT, arguments).limit(LIMIT));
    List<String> lines = result.wholeOut().lines().toList();
    if (!lines.contains("asked")) {
      throw refused(
          Code.TOOL_MISSING,
          "%s cannot check the peer ports of the other members: %s."
              .formatted(from.name(), result.summary()),
          "Install bash, timeout and getent on that host, because the SDK uses them to check the other members.");
    }
    Map<URI, PeerPort> ports = new HashMap<>();
    for (int i = 0; i < urls.size(); i++) {
      ports.put(urls.get(i), port(lines, i));
    }
    return ports;
  }

  private static PeerPort port(List<String> lines, int index) {
    if (lines.contains(index + " open")) {
      return PeerPort.OPEN;
    }
    return lines.contains(index + " unresolved") ? PeerPort.UNRESOLVED : PeerPort.SILENT;
  }

  public static PeerPort of(EtcdMember member, Map<URI, PeerPort> ports) {
    return member.peerUrls().stream()
        .map(url -> ports.getOrDefault(url, PeerPort.NOT_ASKED))
        .min(Enum::compareTo)
        .orElse(PeerPort.NOT_ASKED);
  }
}
