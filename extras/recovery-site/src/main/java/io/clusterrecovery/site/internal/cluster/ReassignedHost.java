package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Code;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.Reassigned;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * Stands for a master whose address a {@link Hint} has taken. It has no connection.
 *
 * @param name that of the master's real host, which plans and journals keep
 */
record ReassignedHost(String name, String label, Hint hint) implements WrappedHost, Reassigned {

  @Override
  public RemoteHost host() {
    throw FailedObservation.Reach.OTHER_MACHINE.mark(
        Refusals.refused(
            Code.HOST_UNREACHABLE,
            "%s: its address leads to %s, which the SDK leaves alone.".formatted(label, hint),
            "Correct the address, or treat %s as gone. If that host is a master of this cluster, name it with %s."
                .formatted(label, Setting.OWN_HOST.quoting(hint.address()))));
  }

  @Override
  public List<String> forced() {
    return List.of();
  }

  @Override
  public Duration connectLimit() {
    return Duration.ZERO;
  }

  @Override
  public int sshPort() {
    return 22;
  }

  @Override
  public List<InetSocketAddress> loginAddresses() {
    return List.of();
  }

  @Override
  public String toString() {
    return name;
  }
}
