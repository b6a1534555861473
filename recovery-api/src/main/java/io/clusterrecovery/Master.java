package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import java.net.InetAddress;
import java.net.UnknownHostException;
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

  /** Without leading zeros, which Kubernetes and etcd reject. */
  private static final Pattern IPV4 =
      Pattern.compile("%1$s(\\.%1$s){3}".formatted("(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)"));

  private static final Pattern LIKE_IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]*");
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
    if (!LIKE_IPV6.matcher(text).matches()) {
      return IPV4.matcher(text).matches();
    }
    try {
      // In brackets it is only parsed, and never looked up.
      return InetAddress.getByName("[" + text + "]") != null;
    } catch (UnknownHostException e) {
      return false;
    }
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
