package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.Optional;

/** Why the etcd of a unit does not come up. */
final class UnitFailure {
  /** Argument: the unit. Prints nothing as long as etcd may come up. */
  private static final String FAILURE =
      """
      restarts=$(systemctl show "$1" --property=NRestarts --value)
      state=$(systemctl show "$1" --property=ActiveState --value)
      [ "$state" = failed ] || [ "${restarts:-0}" -ge 5 ] || exit 0
      echo "unit $1 is $state after ${restarts:-0} restarts"
      """;

  private UnitFailure() {}

  /** {@return the diagnosis's explanation; empty as long as etcd may come up} */
  static Optional<String> of(RemoteHost host, String unit) {
    return HostCommands.read(
            host,
            "reading the state of " + unit,
            HostScripts.sh(FAILURE, unit).asRoot().limit(HostData.LOOK_LIMIT))
        .orNote("whether etcd has failed on " + labelOf(host))
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(state -> ComponentWatch.ofEtcd(host, Optional.of(unit)).explainInline().orElse(state));
  }
}
