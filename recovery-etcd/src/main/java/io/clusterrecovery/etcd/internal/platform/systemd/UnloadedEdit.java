package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import java.util.Optional;

/**
 * An edit of a unit that systemd has not loaded. A plan goes by the loaded unit, and the SDK's own
 * reload would bring the edit into force, such as another data directory.
 */
final class UnloadedEdit {
  /**
   * Argument: the service. {@code NeedDaemonReload} misses a new file that overrides the unit, and
   * up to systemd 252 at least a drop-in in a new folder ({@code unit_need_daemon_reload} in {@code
   * src/core/unit.c}). So the script looks for those itself.
   */
  private static final String SCRIPT =
      """
      shown=$(systemctl show "$1" --property=NeedDaemonReload,FragmentPath,DropInPaths) || exit 1
      printf '%s\\n' "$shown" | grep -x NeedDaemonReload=yes
      loaded=$(printf '%s\\n' "$shown" | sed -n 's/^FragmentPath=//p')
      own=/etc/systemd/system/$1
      [ -z "$loaded" ] || [ ! -s "$own" ] || [ "$own" -ef "$loaded" ] || echo "unloaded=$own"
      for base in /etc /run /usr/local/lib /usr/lib /lib; do
        for file in "$base/systemd/system/$1.d"/*.conf; do
          [ -s "$file" ] || continue
          case $shown in *"/${file##*/}"*) ;; *) echo "unloaded=$file" ;; esac
        done
      done
      """;

  private UnloadedEdit() {}

  /** {@return why the unit must not be used, if it has such an edit} */
  static Optional<Refusal> refusal(RemoteHost host, EtcdUnit unit) {
    if (!unit.exists()
        || runScript(
                host,
                "the check for edits that systemd has not loaded",
                SCRIPT,
                UnitFence.service(unit.name()))
            .out()
            .lines()
            .noneMatch(UnloadedEdit::isEdit)) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.ETCD_CONFIG_UNSUPPORTED,
            "Unit '%s' on %s has changed on disk, and systemd has not loaded the change."
                .formatted(unit.name(), host.name()),
            "Undo any edit of the unit and its drop-ins that you do not want, above all of the data"
                + " directory. Run 'systemctl daemon-reload', then plan again."));
  }

  private static boolean isEdit(String line) {
    return line.equals("NeedDaemonReload=yes") || line.startsWith("unloaded=");
  }
}
