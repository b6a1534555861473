package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.IpAddresses;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A master host of a control plane.
 *
 * @param name the name of the host's node and etcd member
 * @param address the host's IP address in the cluster's network
 */
public record Master(String name, String address) {
  /**
   * A node's name is a DNS subdomain name:
   * kubernetes.io/docs/concepts/overview/working-with-objects/names.
   */
  private static final Pattern DNS_NAME =
      Pattern.compile("(?=.{1,253}$)%1$s(\\.%1$s)*".formatted("[a-z0-9]([-a-z0-9]*[a-z0-9])?"));

  private static final Pattern LAST_LABEL_IS_NUMBER = Pattern.compile("(.*\\.)?\\d+");

  /** Checks for null. */
  public Master {
    requireNonNull(name, "name");
    requireNonNull(address, "address");
  }

  /**
   * {@return a master that is to become a node}
   *
   * @param address an IP address or a host name
   * @throws IllegalArgumentException if a node cannot have this name, or the address is neither
   */
  public static Master of(String name, String address) {
    Master master = new Master(name, address);
    master.requireAddress();
    requireNodeName(name);
    return master;
  }

  /** {@return whether the text is an IPv4 or IPv6 address, without brackets and port} */
  public static boolean isIpAddress(String text) {
    return IpAddresses.parse(text).isPresent();
  }

  void requireAddress() {
    String host = address.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    boolean hostName =
        DNS_NAME.matcher(host).matches() && !LAST_LABEL_IS_NUMBER.matcher(host).matches();
    if (!hostName && !isIpAddress(address)) {
      throw new IllegalArgumentException(
          "the address '%s' of master %s is neither an IP address nor a host name"
              .formatted(address, name));
    }
  }

  static void requireNodeName(String name) {
    if (!DNS_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'%s' cannot be the name of a node: use lower-case letters, digits, '-' and '.'"
              .formatted(name));
    }
  }

  @Override
  public String toString() {
    return Printable.line(name + " at " + address);
  }
}
