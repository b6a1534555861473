package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.internal.shared.HostCommands;

/**
 * Blocks the start of etcd's unit while its data is copied or moved. Otherwise systemd would start
 * etcd as a dependency each time it restarts the failing API server. The drop-in is below {@code
 * /run}, so after a reboot etcd starts as always, with its old data.
 */
record UnitStartBlock(RemoteHost host, String unit) {
  /** Argument: the drop-in. Its condition is that it does not exist itself. */
  private static final String INSTALL =
      """
      set -eu
      umask 022
      mkdir -p -- "$(dirname "$1")"
      printf '# The SDK replaces the data of this unit. A reboot removes this file.\\n' > "$1.part"
      printf '[Unit]\\nConditionPathExists=!%s\\n' "$1" >> "$1.part"
      mv -T "$1.part" "$1"
      systemctl daemon-reload
      """;

  /** Argument: the drop-in. The guard of an earlier release has a second file. */
  private static final String LIFT =
      """
      if [ -e "$1" ]; then
        rm -f -- "$1.on" "$1" || exit 1
        rmdir -- "$(dirname "$1")" 2>/dev/null
        systemctl daemon-reload || exit 1
      fi
      """;

  /** Arguments: drop-in, unit. A unit that has failed too often would not be started. */
  private static final String START =
      LIFT
          + """
          systemctl reset-failed "$2" 2>/dev/null
          systemctl start --no-block "$2"
          """;

  /** Stops an etcd without quorum until it is started or the guard is lifted. */
  void stop(RestorePaths paths, RunContext run) {
    runChecked(
        host,
        "recording the state of " + unit,
        DataDirectoryScripts.noteUnit(unit, paths.unitState()));
    runScript("blocking the start of " + unit, INSTALL);
    SystemdStop.withoutQuorum(unit, host, run);
  }

  void lift() {
    runScript("unblocking the start of " + unit, LIFT);
  }

  /** Starts the unit, whether it was guarded or not. */
  void start() {
    runScript("starting " + unit, START);
  }

  private void runScript(String action, String script) {
    HostCommands.runScript(host, action, script, dropIn(), unit);
  }

  private String dropIn() {
    return "/run/systemd/system/" + UnitFence.service(unit) + ".d/90-cluster-recovery-copying.conf";
  }
}
