package io.clusterrecovery.aws.internal.calls;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import org.jspecify.annotations.Nullable;

/** Checks of settings, shared by both operations. */
public final class SettingChecks {

  private SettingChecks() {}

  public static String ipv4(String ip) {
    requireNonNull(ip, "ip");
    if (!IpAddresses.isIpv4(ip)) {
      throw new IllegalArgumentException("'" + ip + "' is not an IPv4 address");
    }
    return ip;
  }

  public static <T> T given(@Nullable T value, String missing) {
    if (value == null) {
      throw new IllegalStateException(missing);
    }
    return value;
  }
}
