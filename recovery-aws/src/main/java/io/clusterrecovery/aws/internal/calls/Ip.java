package io.clusterrecovery.aws.internal.calls;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.Inet6Address;

/** Addresses as literals; no name is ever resolved here. */
public final class Ip {

  private Ip() {}

  /** The address in the one spelling that addresses are compared in. */
  public static String require(String ip) {
    requireNonNull(ip, "ip");
    if (IpAddresses.isIpv4(ip)) {
      return ip;
    }
    if (IpAddresses.parse(ip).orElse(null) instanceof Inet6Address) {
      return MasterIdentity.normalize(ip);
    }
    throw new IllegalArgumentException("'" + ip + "' is not an IPv4 or IPv6 address");
  }

  /** The type of record that holds such an address. */
  public static String recordType(String ip) {
    return ip.contains(":") ? "AAAA" : "A";
  }
}
