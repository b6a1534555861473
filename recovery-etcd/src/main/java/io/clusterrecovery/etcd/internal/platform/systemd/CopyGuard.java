package io.clusterrecovery.etcd.internal.platform.systemd;

import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;

/**
 * Keeps a unit from starting while its data is copied or moved: an API server that fails without
 * etcd, and that systemd starts again, would start etcd as well. The drop-in is below {@code /run},
 * so after a reboot etcd starts as always, with its old data.
 *
 * <p>The guard is on while a file beside the drop-in exists. systemd tests the condition at each
 * start (systemd.unit(5), "Conditions and Asserts"), so only the drop-in needs a reload.
 */
record CopyGuard(RemoteHost host, String unit) {
  /** Arguments: drop-in, unit. Does nothing if systemd has read the drop-in. */
  private static final String INSTALL =
      """
      set -eu
      umask 022
      if [ ! -e "$1" ]; then
        mkdir -p -- "$(dirname "$1")"
        printf '# The SDK replaces the data of this unit. A reboot removes this file.\\n' > "$1.part"
        printf '[Unit]\\nConditionPathExists=!%s\\n' "$1.on" >> "$1.part"
        mv -T "$1.part" "$1"
        systemctl daemon-reload
      elif ! systemctl show "$2" --property=DropInPaths | grep -qF -- "$1"; then
        systemctl daemon-reload
      fi
      """;

  /** Arguments: drop-in, unit. */
  private static final String TURN_ON = INSTALL + ": > \"$1.on\"\n";

  /** Argument: the drop-in. */
  private static final String LIFT =
      """
      if [ -e "$1" ]; then
        rm -f -- "$1.on" "$1" || exit 1
        rmdir -- "$(dirname "$1")" 2>/dev/null
        systemctl daemon-reload || exit 1
      fi
      """;

  /** Argument: the drop-in. An earlier release's drop-in names no second file, and is always on. */
  private static final String LIFT_IF_OFF =
      "[ ! -e \"$1.on\" ] && grep -qsF -- \"$1.on\" \"$1\" || exit 0\n" + LIFT;

  /**
   * Arguments: drop-in, unit. Without the files the condition holds, so the unit starts before
   * systemd reads its files again. A unit that has failed too often would not be started.
   */
  private static final String START =
      """
      guarded=
      if [ -e "$1" ]; then
        guarded=yes
        rm -f -- "$1.on" "$1" || exit 1
      fi
      systemctl reset-failed "$2" 2>/dev/null
      systemctl start --no-block "$2" || exit 1
      if [ "$guarded" ]; then
        rmdir -- "$(dirname "$1")" 2>/dev/null
        systemctl daemon-reload
      fi
      """;

  /** Has systemd read the guard, which is off, so that the stop does not wait for a reload. */
  void install() {
    script(INSTALL);
  }

  /** Removes the guard after a failure, unless an earlier attempt has turned it on. */
  void withdraw(RecoveryException failure) {
    try {
      script(LIFT_IF_OFF);
    } catch (RecoveryException e) {
      failure.addSuppressed(e);
    }
  }

  /** Stops an etcd without quorum until it is started or the guard is lifted. */
  void stop(RestorePaths paths, RunContext run) {
    HostFile.must(host, DataDirectoryScripts.noteUnit(unit, paths.unitState()));
    script(TURN_ON);
    SystemdStop.withoutQuorum(unit, host, run);
  }

  void lift() {
    script(LIFT);
  }

  /** Starts the unit, whether it was guarded or not. */
  void start() {
    script(START);
  }

  private void script(String script) {
    HostFile.must(host, Command.of("sh", "-c", script, "sh", dropIn(), unit).asRoot());
  }

  private String dropIn() {
    return "/run/systemd/system/" + UnitFence.service(unit) + ".d/90-cluster-recovery-copying.conf";
  }
}
