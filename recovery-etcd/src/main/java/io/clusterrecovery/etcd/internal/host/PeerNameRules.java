package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.Urls;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the name in a member's peer URL has to lead, and what etcd can listen on. */
public final class PeerNameRules {
  private PeerNameRules() {}

  /**
   * Each listen address must be an address of the host, or etcd does not start.
   *
   * @param listenUrls the settings for peers and clients, each with commas between its URLs
   */
  public static List<Refusal> listenRefusals(
      String host, HostFacts facts, Stream<Optional<String>> listenUrls) {
    return listenUrls
        .flatMap(Optional::stream)
        .flatMap(urls -> Stream.of(urls.split(",", -1)))
        .map(url -> url.strip().replaceFirst("^\\w+://", "").replaceFirst(":\\d+/?$", ""))
        .map(address -> address.replaceAll("[\\[\\]]", ""))
        .filter(address -> isAddress(address) && !facts.canListenOn(address))
        .distinct()
        .map(address ->
            new Refusal(
                Code.ETCD_CONFIG_UNSUPPORTED,
                "etcd on %s is set to listen on %s, but the host has the addresses %s."
                    .formatted(host, address, String.join(", ", facts.addresses())),
                "Correct listen-peer-urls and listen-client-urls in etcd's settings on the host. Or give it the old address: ip address add %s dev INTERFACE."
                    .formatted(address)))
        .toList();
  }

  /** The name must lead to the host itself, on the host itself: etcd resolves it there. */
  public static List<Refusal> refusals(String host, HostFacts facts, URI peerUrl) {
    if (facts.nameLeadsHere()) {
      return List.of();
    }
    String name = Urls.host(peerUrl);
    String addresses = String.join(", ", facts.addresses());
    if (isAddress(name)) {
      return List.of(
          new Refusal(
              Code.NAME_RESOLUTION,
              "%s does not have the address %s of the peer URL. It has the addresses %s."
                  .formatted(host, name, addresses),
              "Check that this is the right host: an alias in your SSH configuration may still lead to another one. If its address has changed, give the peer URL with the new one, or give it the old address: ip address add %s dev INTERFACE."
                  .formatted(name)));
    }
    String seen = facts.resolved().isEmpty() ? "nothing" : String.join(", ", facts.resolved());
    return List.of(
        new Refusal(
            Code.NAME_RESOLUTION,
            "On %s, the name %s in its peer URL resolves to %s, but the host has the addresses %s."
                .formatted(host, name, seen, addresses),
            "Correct the DNS record first. Otherwise etcd would not start."));
  }

  private static boolean isAddress(String name) {
    return name.contains(":") || name.matches("[\\d.]+");
  }
}
