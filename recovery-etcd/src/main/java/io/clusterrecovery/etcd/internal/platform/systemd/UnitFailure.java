package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.Labeled.labelOf;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.internal.shared.HostCommands;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.Optional;

/** Why the etcd of a unit does not come up. */
final class UnitFailure {
  /** Argument: the unit. Prints nothing as long as etcd may come up. */
  private static final String FAILURE =
      """
      restarts=$(systemctl show "$1" --property=NRestarts --value)
      state=$(systemctl show "$1" --property=ActiveState --value)
      [ "$state" = failed ] || [ "${restarts:-0}" -ge 5 ] || exit 0
      log=$(journalctl --unit="$1" --lines=50 --output=cat --no-pager \\
        | grep -Ev "^(${1%.service}.service: |(Start|Stop|Failed to start))")
      why=$(printf '%s\\n' "$log" | sed -n 's/.*"level":"fatal".*"error":"\\([^"]*\\)".*/\\1/p' \\
        | tail -n 1)
      [ -n "$why" ] || why=$(printf '%s\\n' "$log" | tail -n 1 | cut -c1-300)
      [ "$(systemctl show "$1" --property=ExecMainStatus --value)" != 203 ] \\
        || why="its program cannot run (systemd's status 203/EXEC)"
      echo "unit $1 is $state after ${restarts:-0} restarts: $why"
      """;

  private UnitFailure() {}

  /** {@return the state of the unit and its last words; empty as long as etcd may come up} */
  static Optional<String> of(RemoteHost host, String unit) {
    return HostCommands.read(
            host,
            "reading the state of " + unit,
            HostScripts.sh(FAILURE, unit).asRoot().limit(HostData.LOOK_LIMIT))
        .orNote("whether etcd has failed on " + labelOf(host))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }
}
