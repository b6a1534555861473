package io.clusterrecovery.internal.shared.net;

import static java.util.Objects.requireNonNull;

import java.util.Locale;
import java.util.regex.Pattern;

/** Compares DNS names: without case, and without the dot of the root. */
public final class DnsName {
  private static final int LONGEST = 253;
  private static final Pattern NAME =
      Pattern.compile(
          "[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?)*");

  /**
   * A node's name is a DNS subdomain name:
   * kubernetes.io/docs/concepts/overview/working-with-objects/names.
   */
  private static final Pattern NODE_NAME =
      Pattern.compile("(?=.{1,253}$)%1$s(\\.%1$s)*".formatted("[a-z0-9]([-a-z0-9]*[a-z0-9])?"));

  private DnsName() {}

  public static boolean isNodeName(String name) {
    return NODE_NAME.matcher(name).matches();
  }

  /** {@return whether a node can be reached by it} A number at its end makes a mistyped address. */
  public static boolean isHostName(String name) {
    String plain = normalized(name);
    return isNodeName(plain) && !plain.matches("(.*\\.)?\\d+");
  }

  /** {@return the name, {@link #normalized}} Throws if it is no host name. */
  public static String require(String name) {
    if (!isValid(requireNonNull(name, "name"))) {
      throw new IllegalArgumentException("'" + name + "' is not a host name in DNS");
    }
    return normalized(name);
  }

  public static boolean isValid(String name) {
    String plain = normalized(name);
    return plain.length() <= LONGEST && NAME.matcher(plain).matches();
  }

  /** {@return the name in lower case, without one trailing dot} */
  public static String normalized(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }
}
