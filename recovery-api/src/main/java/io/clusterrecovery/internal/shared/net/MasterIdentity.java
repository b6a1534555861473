package io.clusterrecovery.internal.shared.net;

import io.clusterrecovery.Master;
import java.net.URI;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
  private static final Pattern AUTHORITY =
      Pattern.compile("(?:[^@]*@)?(?<host>\\[[^\\]]+]|[^:@\\[\\]]+)(?::(?<port>\\d{1,5})?)?");

  public MasterIdentity {
    addresses = addresses.stream().map(MasterIdentity::normalize).toList();
  }

  public static MasterIdentity of(Master master) {
    return new MasterIdentity(List.of(master.name()), List.of(), master.addresses());
  }

  public static MasterIdentity ofMember(String name, URI peerUrl) {
    return new MasterIdentity(List.of(name), List.of(peerUrl), List.of());
  }

  public static MasterIdentity ofMember(String name, List<URI> peerUrls) {
    return new MasterIdentity(List.of(name), peerUrls, List.of());
  }

  public static MasterIdentity ofHost(Collection<String> addresses) {
    return new MasterIdentity(List.of(), List.of(), List.copyOf(addresses));
  }

  /**
   * {@return whether two masters are at the same first address} Further ones, such as a public
   * name, move to a successor.
   */
  public static boolean isSameHost(Master one, Master other) {
    return isSameAddress(one.address(), other.address());
  }

  public static boolean isSameAddress(String one, String other) {
    return normalize(one).equals(normalize(other));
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

  /**
   * {@return whether a listed member is this master's, or runs at its address under another name}
   */
  public boolean hostsMember(String name, List<URI> urls) {
    return hasMember(name, urls) || isAt(urls);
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

  /** {@return whether a Node has one of its names or addresses} */
  public boolean hasNode(String name, Collection<String> nodeAddresses) {
    return names.contains(name) || hasAnyAddress(nodeAddresses);
  }

  /** {@return the one spelling in which an IP address or a host name is compared} */
  public static String normalize(String host) {
    return IpAddresses.parseHost(host)
        .map(IpAddresses::spell)
        .orElseGet(() -> DnsName.normalized(host));
  }

  /**
   * {@return a URL's host without brackets; empty if it has none} etcd takes names with an
   * underscore, for which {@link URI#getHost} is null.
   */
  public static String hostOf(URI url) {
    Matcher authority = AUTHORITY.matcher(Objects.toString(url.getRawAuthority(), ""));
    return authority.matches() ? authority.group("host").replaceAll("[\\[\\]]", "") : "";
  }

  /** {@return a URL's port, also behind such a name; -1 if it has none} */
  public static int portOf(URI url) {
    Matcher authority = AUTHORITY.matcher(Objects.toString(url.getRawAuthority(), ""));
    return authority.matches() && authority.group("port") != null
        ? Integer.parseInt(authority.group("port"))
        : -1;
  }

  /** {@return the host of a URL, if that is a name and no IP address} */
  public static Optional<String> dnsNameOf(URI url) {
    return Optional.of(hostOf(url))
        .filter(host -> !host.isEmpty() && IpAddresses.parseHost(host).isEmpty());
  }
}
