package io.clusterrecovery.aws.internal.calls;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.IpAddresses;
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
    if (IpAddresses.parse(ip).orElse(null) instanceof Inet6Address address) {
      return shortened(address.getAddress());
    }
    throw new IllegalArgumentException("'" + ip + "' is not an IPv4 or IPv6 address");
  }

  /** The type of record that holds such an address. */
  public static String recordType(String ip) {
    return ip.contains(":") ? "AAAA" : "A";
  }

  /** As {@link #require} spells it; whatever is no address stays as it is. */
  public static String normal(String text) {
    return IpAddresses.parse(text).orElse(null) instanceof Inet6Address address
        ? shortened(address.getAddress())
        : text;
  }

  // RFC 5952: the longest run of zeros, of two groups or more, becomes two colons.
  private static String shortened(byte[] address) {
    int[] groups = new int[8];
    for (int i = 0; i < groups.length; i++) {
      groups[i] = ((address[2 * i] & 0xff) << 8) | (address[2 * i + 1] & 0xff);
    }
    int start = 0;
    int length = 1;
    for (int i = 0; i < groups.length; i++) {
      int end = i;
      while (end < groups.length && groups[end] == 0) {
        end++;
      }
      if (end - i > length) {
        start = i;
        length = end - i;
      }
    }
    return length < 2
        ? joined(groups, 0, groups.length)
        : joined(groups, 0, start) + "::" + joined(groups, start + length, groups.length);
  }

  private static String joined(int[] groups, int from, int to) {
    StringBuilder text = new StringBuilder();
    for (int i = from; i < to; i++) {
      text.append(i == from ? "" : ":").append(Integer.toHexString(groups[i]));
    }
    return text.toString();
  }
}
