package io.clusterrecovery.internal.shared;

import java.util.Locale;

/** How DNS names are compared: without case, and without the dot of the root. */
public final class DnsName {
  private DnsName() {}

  /** {@return the name in lower case, without one trailing dot} */
  public static String normalized(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }
}
