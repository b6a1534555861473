package io.clusterrecovery.etcd.internal.platform.openshift41;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.ClusterProxy;
import io.clusterrecovery.ClusterProxySource;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a release's recovery script.
 *
 * @param proxy the proxy that the caller gave
 * @param source what tells the cluster's own proxy
 * @param limit how long the script may take
 */
public record ScriptSettings(
    Optional<ClusterProxy> proxy, Optional<ClusterProxySource> source, Duration limit) {

  public static ScriptSettings within(Duration limit) {
    return new ScriptSettings(Optional.empty(), Optional.empty(), limit);
  }

  public ScriptSettings withProxy(ClusterProxy given) {
    return new ScriptSettings(
        Optional.of(SetOnce.value("proxy", proxy.orElse(null), given)), source, limit);
  }

  public ScriptSettings withProxyFrom(ClusterProxySource given) {
    requireNonNull(given, "source");
    return new ScriptSettings(
        proxy, Optional.of(SetOnce.value("proxyFrom", source.orElse(null), given)), limit);
  }

  public ScriptSettings withLimit(Duration given) {
    return new ScriptSettings(proxy, source, Limits.positive("scriptLimit", given));
  }

  /** {@return the proxy for a host, with exceptions for what the script reaches directly} */
  public OpenShift41Proxy proxyOf(RemoteHost host, Set<String> direct) {
    return OpenShift41Proxy.find(proxy, source, host, direct);
  }
}
