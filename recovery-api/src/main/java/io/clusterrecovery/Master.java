package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A master host of a control plane. Its name and its first address identify it; {@link #alsoAt}
 * adds further addresses and names.
 *
 * <p>{@link #equals} ignores the further ones. Immutable.
 */
// No record: Spring binds settings only to a type with one visible constructor (Spring Boot,
// DefaultBindConstructorProvider), and a record would show a second one.
@JsonPropertyOrder({"name", "address", "furtherAddresses"})
public final class Master {
  private final String name;
  private final String address;
  private final List<String> furtherAddresses;

  /**
   * Creates a master, such as {@code new Master("master-3", "10.0.0.13")}.
   *
   * @param name the name of its node
   * @param address its IP address in the cluster's network; {@link #alsoAt} adds others
   */
  public Master(String name, String address) {
    this(name, address, List.of());
  }

  @JsonCreator
  private Master(
      @JsonProperty("name") String name,
      @JsonProperty("address") String address,
      @JsonProperty("furtherAddresses") @Nullable List<String> furtherAddresses) {
    this.name = requireNonNull(name, "name");
    this.address = requireNonNull(address, "address");
    this.furtherAddresses = furtherAddresses == null ? List.of() : List.copyOf(furtherAddresses);
  }

  /** {@return the name of the host's node and etcd member} */
  @JsonProperty
  public String name() {
    return name;
  }

  /**
   * {@return the host's IP address in the cluster's network, at which etcd and the API server are
   * reached}
   */
  @JsonProperty
  public String address() {
    return address;
  }

  /** {@return its other addresses and names} */
  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public List<String> furtherAddresses() {
    return furtherAddresses;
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

  /** {@return the first address, then the further addresses and names} */
  public List<String> addresses() {
    return Stream.concat(Stream.of(address), furtherAddresses.stream()).toList();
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
    return new Master(name, address, all.stream().skip(1).toList());
  }

  /** {@return whether the text is an IPv4 or IPv6 address, without brackets and port} */
  public static boolean isIpAddress(String text) {
    return IpAddresses.parse(text).isPresent();
  }

  void requireAddress() {
    addresses().forEach(this::requireAddress);
  }

  private void requireAddress(String address) {
    if (!DnsName.isHostName(address) && !isIpAddress(address)) {
      throw new IllegalArgumentException(
          "the address '%s' of master %s is neither an IP address nor a host name"
              .formatted(address, name));
    }
  }

  static void requireNodeName(String name) {
    if (!DnsName.isNodeName(name)) {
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
