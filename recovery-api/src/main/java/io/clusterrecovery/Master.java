package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A master host of a control plane. Its name and its first address identify it; {@link #alsoAt}
 * adds further addresses and names.
 *
 * <p>{@link #equals} ignores the further ones, and a JSON mapper that reads the record's components
 * drops them. To store a master, store {@link #addresses()} too.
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

  /**
   * Further addresses follow the first one in the same field, because a third component would break
   * callers' record patterns. No address contains this character.
   */
  private static final String SEPARATOR = "\0";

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

  /** {@return the host's first address, at which etcd and the API server are reached} */
  @Override
  public String address() {
    return addresses().get(0);
  }

  /** {@return the first address, then the further addresses and names} */
  public List<String> addresses() {
    return List.of(address.split(SEPARATOR, -1));
  }

  /**
   * {@return this master with further addresses and names} The serving certificate of a new master
   * may contain them. For a lost master, DNS and load balancer are searched for them too.
   *
   * @param more IP addresses or host names, such as the public ones of an EC2 instance
   * @throws IllegalArgumentException if one is neither
   */
  public Master alsoAt(String... more) {
    Set<String> all = new LinkedHashSet<>(addresses());
    for (String each : more) {
      requireAddress(each);
      all.add(each);
    }
    return new Master(name, String.join(SEPARATOR, all));
  }

  /** {@return whether the text is an IPv4 or IPv6 address, without brackets and port} */
  public static boolean isIpAddress(String text) {
    return IpAddresses.parse(text).isPresent();
  }

  void requireAddress() {
    addresses().forEach(this::requireAddress);
  }

  private void requireAddress(String address) {
    String host = DnsName.normalized(address);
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
  public boolean equals(Object other) {
    return other instanceof Master that
        && name.equals(that.name)
        && address().equals(that.address());
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, address());
  }

  @Override
  public String toString() {
    return Printable.line(name + " at " + address());
  }
}
