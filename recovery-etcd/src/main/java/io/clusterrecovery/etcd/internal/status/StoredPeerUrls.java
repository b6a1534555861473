package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.internal.shared.host.Reading;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells whether the peer URLs that etcd has stored for a member still lead to it. The diagnosis
 * advises by this, and a change of masters corrects by it.
 */
public final class StoredPeerUrls {
  private StoredPeerUrls() {}

  /** {@return whether the member's settings rule them out, or its host has left them} */
  public static boolean areWrong(RemoteHost host, EtcdMember entry, LocalClient settings) {
    return !entry.peerUrls().isEmpty()
        && (entry.peerUrls().stream().allMatch(settings::rulesOutPeerUrl)
            || hasLeft(host, entry, settings.urls("initial-advertise-peer-urls")));
  }

  /** {@return whether a host has the peer URLs of its settings, and none of a member's} */
  private static boolean hasLeft(RemoteHost host, EtcdMember entry, List<URI> advertised) {
    if (advertised.stream().allMatch(Urls::isLoopback)
        || !Collections.disjoint(advertised, entry.peerUrls())) {
      return false;
    }
    Set<String> names =
        Stream.concat(entry.peerUrls().stream(), advertised.stream())
            .map(Urls::host)
            .collect(Collectors.toSet());
    return Reading.of(() -> HostIdentity.resolving(host, names))
        .orNote("whether %s has a new address".formatted(entry.name()))
        .filter(own -> own.findLackedAddressOrName(entry).isPresent())
        .filter(own -> advertised.stream().map(Urls::host).allMatch(own::leadsHere))
        .isPresent();
  }
}
