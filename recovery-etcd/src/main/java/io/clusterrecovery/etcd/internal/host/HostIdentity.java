package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostNames;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which machine a host is, and what other members' URLs lead to, as it sees it.
 *
 * @param machineId the content of {@code /etc/machine-id}; empty if it has none
 * @param addresses its own addresses
 * @param resolved the addresses of each host name or address that was asked for
 */
public record HostIdentity(
    String machineId, Set<String> addresses, Map<String, Set<String>> resolved) {

  /** Copies what it is given. */
  public HostIdentity {
    addresses = Set.copyOf(addresses);
    resolved = Map.copyOf(resolved);
  }

  public static HostIdentity of(RemoteHost host, List<EtcdMember> members) {
    Set<String> names = new HashSet<>();
    members.forEach(m -> urls(m).forEach(url -> names.add(Urls.host(url))));
    return resolving(host, names);
  }

  /** {@return the host's identity, with the addresses of these names} */
  public static HostIdentity resolving(RemoteHost host, Set<String> names) {
    return of(HostNames.resolving(host, names));
  }

  static HostIdentity of(HostNames read) {
    return new HostIdentity(read.machineId(), read.addresses(), read.resolved());
  }

  /** Whether a member's URL leads to this host itself, also by a loopback address of its name. */
  public boolean is(EtcdMember member) {
    return urls(member).stream().map(Urls::host).anyMatch(this::leadsHere);
  }

  /**
   * {@return the IP address at which a member is listed, if this host has none of its peer URLs}
   */
  public Optional<String> findLackedAddress(EtcdMember member) {
    List<String> listed = member.peerUrls().stream().map(Urls::host).toList();
    return !addresses.isEmpty()
            && listed.stream()
                .allMatch(one ->
                    Master.isIpAddress(one)
                        && !IpAddresses.isOfEveryHost(one)
                        && !HostAddresses.contain(addresses, one))
        ? listed.stream().findFirst()
        : Optional.empty();
  }

  /** {@return the same, or else the DNS name of a member that was asked for, if none leads here} */
  public Optional<String> findLackedAddressOrName(EtcdMember member) {
    List<String> names = member.peerUrls().stream().map(Urls::host).toList();
    boolean left =
        !addresses.isEmpty()
            && names.stream().noneMatch(one -> leadsHere(one) || IpAddresses.isOfEveryHost(one));
    return findLackedAddress(member).or(() -> names.stream().findFirst().filter(any -> left));
  }

  /** Whether an address, or a name that was asked for, is this host's. */
  public boolean leadsHere(String name) {
    return new HostNames(machineId, addresses, resolved).leadsHere(name);
  }

  private static List<URI> urls(EtcdMember member) {
    List<URI> urls = new ArrayList<>(member.peerUrls());
    urls.addAll(member.clientUrls());
    return urls;
  }
}
