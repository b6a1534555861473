package io.clusterrecovery.k8s.internal.endpoint;

import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/**
 * One address of the API.
 *
 * @param places where it is written, for people
 * @param ofNodes whether a kubeconfig on the survivor has it, and checks its certificate
 * @param authorities the certificates that its clients trust, as PEM; empty if they are not known
 * @param serverName the name that its certificate must have
 * @param addresses what its host is on the survivor
 */
public record Endpoint(
    HttpUrl url,
    List<String> places,
    boolean ofNodes,
    String authorities,
    String serverName,
    Set<String> addresses) {

  /** {@return the same address, as it is written in more places} */
  Endpoint and(Endpoint other) {
    return new Endpoint(
        url,
        Stream.concat(places.stream(), other.places.stream()).toList(),
        ofNodes || other.ofNodes,
        (authorities + "\n" + other.authorities).strip(),
        serverName,
        addresses);
  }

  /** {@return those of these masters that it leads to} */
  public List<Master> leadsTo(List<Master> masters) {
    return masters.stream()
        .filter(master ->
            addresses.isEmpty()
                ? master.name().equalsIgnoreCase(url.host())
                : master.addresses().stream()
                    .anyMatch(MasterIdentity.ofHost(addresses)::hasAddress))
        .toList();
  }

  /** {@return whether it leads to some of these masters, and nowhere else} */
  public boolean leadsOnlyTo(List<Master> masters) {
    List<Master> found = leadsTo(masters);
    return !found.isEmpty() && found.size() >= addresses.size();
  }

  /** {@return whether each host means itself by it} */
  boolean isLoopback() {
    return IpAddresses.isLoopback(url.host());
  }

  static boolean isAddress(String host) {
    return host.matches("[0-9.]+|.*:.*");
  }

  @Override
  public String toString() {
    return IpAddresses.bracketed(url.host()) + ":" + url.port();
  }
}
