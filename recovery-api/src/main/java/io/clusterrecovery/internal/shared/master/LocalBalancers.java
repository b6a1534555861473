package io.clusterrecovery.internal.shared.master;

import java.util.List;

/**
 * The programs that can serve the cluster's endpoint on the masters (kubeadm,
 * ha-considerations.md).
 */
public final class LocalBalancers {
  /** The names of their units. */
  public static final List<String> UNITS = List.of("haproxy", "keepalived");

  private LocalBalancers() {}
}
