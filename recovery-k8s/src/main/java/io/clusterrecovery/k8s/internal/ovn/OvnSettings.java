package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.k8s.OvnAction;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The caller's settings.
 *
 * @param hosts by the names of their nodes, in the order in which they are renewed
 * @param without what is left out
 * @param limit for the pods of one node
 */
public record OvnSettings(Map<String, RemoteHost> hosts, Set<OvnAction> without, Duration limit) {
  public OvnSettings {
    hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
    without = without.isEmpty() ? Set.of() : EnumSet.copyOf(without);
  }

  boolean does(OvnAction action) {
    return !without.contains(action);
  }
}
