package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Master;
import java.net.InetAddress;
import java.net.URI;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Tells whether a member, a Node or a host is that of a master. A caller gives the signs that it
 * knows; any one of them is a match. A new host can have the name of an old one, so only an address
 * identifies a host.
 *
 * @param names those of its member or Node
 * @param peerUrls exact, because members that share a host differ in their ports
 * @param addresses IP addresses and host names, however they are written
 */
public record MasterIdentity(List<String> names, List<URI> peerUrls, List<String> addresses) {
  public MasterIdentity {
    addresses = addresses.stream().map(MasterIdentity::normalize).toList();
  }

  public static MasterIdentity of(Master master) {
    return new MasterIdentity(List.of(master.name()), List.of(), master.addresses());
  }

  public static MasterIdentity ofMember(String name, URI peerUrl) {
    return new MasterIdentity(List.of(name), List.of(peerUrl), List.of());
  }

  public static MasterIdentity ofHost(Collection<String> addresses) {
    return new MasterIdentity(List.of(), List.of(), List.copyOf(addresses));
  }

  /**
   * {@return whether two masters are at the same first address} Further ones, such as a public
   * name, move to a successor.
   */
  public static boolean isSameHost(Master one, Master other) {
    return ofHost(List.of(one.address())).hasAddress(other.address());
  }

  /**
   * {@return whether a listed member is this master's} A successor can have its address, so that
   * counts only for a member that has never started.
   *
   * @param name empty for such a member
   */
  public boolean hasMember(String name, List<URI> urls) {
    return !Collections.disjoint(peerUrls, urls)
        || (name.isEmpty() ? isAt(urls) : names.contains(name));
  }

  /** {@return whether any of these URLs has one of its addresses} */
  public boolean isAt(List<URI> urls) {
    return urls.stream().map(MasterIdentity::hostOf).anyMatch(this::hasAddress);
  }

  public boolean hasAnyAddress(Collection<String> others) {
    return others.stream().anyMatch(this::hasAddress);
  }

  public boolean hasAddress(String address) {
    return addresses.contains(normalize(address));
  }

  private static String normalize(String host) {
    return IpAddresses.parseHost(host)
        .map(InetAddress::getHostAddress)
        .orElseGet(() -> host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
  }

  /** etcd takes names with an underscore, for which {@link URI#getHost} is null. */
  private static String hostOf(URI url) {
    return String.valueOf(url.getRawAuthority()).replaceFirst(":\\d+$", "");
  }
}
