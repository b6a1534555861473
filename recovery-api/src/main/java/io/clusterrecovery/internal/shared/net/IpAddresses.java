package io.clusterrecovery.internal.shared.net;

import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses IP addresses, and never asks a resolver. Like Kubernetes and etcd, it rejects the short
 * forms and leading zeros of IPv4 that Java accepts. An IPv4-mapped address becomes IPv4.
 */
public final class IpAddresses {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern V4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern LIKE_V6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]*");

  private IpAddresses() {}

  public static boolean isIpv4(String text) {
    return V4.matcher(text).matches();
  }

  /** {@return the address, if the text is one without brackets, zone and port} */
  public static Optional<InetAddress> parse(String text) {
    boolean v6 = LIKE_V6.matcher(text).matches();
    try {
      // Java never looks up a text in brackets.
      return v6 || isIpv4(text)
          ? Optional.of(InetAddress.getByName(v6 ? "[" + text + "]" : text))
          : Optional.empty();
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** {@return the address, if the host of a URL is one} Brackets and a zone are ignored. */
  public static Optional<InetAddress> parseHost(String host) {
    return parse(host.contains(":") ? host.replaceAll("^\\[|%.*|]$", "") : host);
  }

  /** {@return whether an address, or the host of a URL, is {@code localhost} or loopback} */
  public static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || parseHost(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }

  /**
   * {@return whether each host means itself by this: loopback, or the address for all interfaces}
   */
  public static boolean isOfEveryHost(String host) {
    return isLoopback(host) || parseHost(host).filter(InetAddress::isAnyLocalAddress).isPresent();
  }

  /** {@return the address, if there are 4 or 16 bytes} */
  public static Optional<InetAddress> of(byte[] bytes) {
    try {
      return Optional.of(InetAddress.getByAddress(bytes));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** {@return an address or a name as a URL has it: an IPv6 address in brackets} */
  public static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  /** {@return a text in which one whole address is replaced by another} */
  public static String replaceIn(String text, String from, String to) {
    String bounds = from.contains(":") ? "(?<![\\w:])%s(?![\\w:])" : "(?<![\\w.])%s(?!\\w|\\.\\w)";
    return text.replaceAll(bounds.formatted(Pattern.quote(from)), Matcher.quoteReplacement(to));
  }

  /** {@return an address as Kubernetes, etcd and AWS write it} */
  static String spell(InetAddress address) {
    return address instanceof Inet6Address
        ? shortened(address.getAddress())
        : address.getHostAddress();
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

  /** {@return the address of the same family that has the longest prefix in common with another} */
  public static Optional<String> findNearest(String wanted, Collection<String> among) {
    Function<String, BigInteger> number =
        text -> new BigInteger(1, parse(text).map(InetAddress::getAddress).orElse(new byte[0]));
    return among.stream()
        .filter(one -> parse(one).isPresent() && isIpv4(one) == isIpv4(wanted))
        .min(Comparator.comparing(one -> number.apply(one).xor(number.apply(wanted))));
  }
}
