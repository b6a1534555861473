package io.clusterrecovery.internal.shared.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers that {@code NO_PROXY} names, as Go reads it (golang.org/x/net/http/httpproxy): names
 * with their subdomains, addresses, networks, each with or without a port, or {@code *} for all.
 * Loopback never needs a proxy.
 */
record NoProxy(String list) {
  private static final Pattern WITH_PORT = Pattern.compile("\\[?([^\\[\\]]+?)]?:(\\d+)");

  boolean covers(URI server) {
    String host = MasterIdentity.hostOf(server).toLowerCase(Locale.ROOT);
    @Nullable InetAddress address = IpAddresses.parse(host).orElse(null);
    if (host.equals("localhost") || (address != null && address.isLoopbackAddress())) {
      return true;
    }
    int usual = "https".equalsIgnoreCase(server.getScheme()) ? 443 : 80;
    int port = server.getPort() > 0 ? server.getPort() : usual;
    return Stream.of(list.toLowerCase(Locale.ROOT).split(",", -1))
        .map(String::strip)
        .filter(entry -> !entry.isEmpty())
        .anyMatch(entry -> covers(entry, host, address, port));
  }

  private static boolean covers(
      String entry, String host, @Nullable InetAddress address, int port) {
    String name = entry;
    Matcher with = WITH_PORT.matcher(entry);
    if (IpAddresses.parse(entry).isEmpty() && with.matches()) {
      if (Integer.parseInt(with.group(2)) != port) {
        return false;
      }
      name = with.group(1);
    }
    if (name.equals("*")) {
      return true;
    }
    if (address != null) {
      return covers(name, address);
    }
    String domain = name.startsWith("*.") ? name.substring(1) : name;
    return domain.startsWith(".")
        ? host.endsWith(domain)
        : host.equals(domain) || host.endsWith("." + domain);
  }

  private static boolean covers(String network, InetAddress address) {
    String[] parts = network.split("/", 2);
    @Nullable InetAddress first = IpAddresses.parse(parts[0]).orElse(null);
    if (first == null || first.getAddress().length != address.getAddress().length) {
      return false;
    }
    int bits = 8 * first.getAddress().length;
    int prefix =
        parts.length > 1 && parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : bits;
    int rest = Math.max(0, bits - prefix);
    return number(first).shiftRight(rest).equals(number(address).shiftRight(rest));
  }

  private static BigInteger number(InetAddress address) {
    return new BigInteger(1, address.getAddress());
  }
}
