package io.clusterrecovery.cli.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.Optional;

/**
 * A master in a site file.
 *
 * @param host its name and address
 * @param ssh how SSH calls the host; its address if the file does not say
 * @param peerUrl where other members of etcd reach it, if that does not follow from the address
 * @param dns its record in DNS, if it has one
 * @deprecated use {@link io.clusterrecovery.site.ClusterHost}
 */
@Deprecated
public record SiteMaster(Master host, String ssh, Optional<URI> peerUrl, Optional<String> dns) {

  /**
   * {@return the peer URL for whoever takes this master's place} A name in it leads there once DNS
   * is corrected, an address does not.
   */
  public URI peerUrlAt(Master now) {
    String own = bracketed(host);
    return peerUrl
        .map(
            url ->
                URI.create(url.toString().replace("//" + own + ":", "//" + bracketed(now) + ":")))
        .orElseGet(() -> URI.create("https://%s:2380".formatted(bracketed(now))));
  }

  /** {@return a master's address as a URL has it} */
  public static String bracketed(Master master) {
    return IpAddresses.bracketed(master.address());
  }
}
