package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.setup.StartCommand;
import java.util.List;
import java.util.Optional;

/** Stops units of a host that must not run beside a restored cluster, and keeps them stopped. */
record SystemdFence(RemoteHost host, List<String> units) {
  /**
   * Arguments: unit, drop-in, record. The record says how the unit was, for whoever lets it start
   * again; the first condition names it. The second one holds as long as the drop-in itself is
   * there, also without the run's folder. All conditions must be met for a start (systemd.unit(5)).
   */
  private static final String FENCE =
      """
      set -eu
      umask 077
      mkdir -p "$(dirname "$3")"
      [ -e "$3" ] || systemctl show "$1" --property=ActiveState > "$3"
      sync "$3"
      umask 022
      mkdir -p "$(dirname "$2")"
      printf '# Kept from starting beside a restored etcd.\n[Unit]\nConditionPathExists=!%s\n' \
        "$3" > "$2.part"
      printf 'ConditionFileNotEmpty=!%s\n' "$2" >> "$2.part"
      sync "$2.part"
      mv -T "$2.part" "$2"
      sync "$(dirname "$2")" "$(dirname "$2")/.."
      systemctl daemon-reload
      systemctl kill --signal=SIGKILL "$1" 2>/dev/null || true
      systemctl stop --no-block "$1"
      """;

  /** {@return why a unit cannot be fenced: to end it would not end the container that it runs} */
  static Optional<Refusal> refusal(String host, EtcdUnit etcd) {
    return etcd.command().kind() == StartCommand.Kind.CONTAINER && etcd.exists()
        ? EtcdUnitRules.unreadable(host, etcd)
        : Optional.empty();
  }

  Actions fence(String runFolder) {
    return units.stream()
        .filter(this::mayRun)
        .map(unit -> Actions.of(change(unit), run -> kill(unit, runFolder, run)))
        .reduce(Actions.NONE, Actions::then);
  }

  /**
   * Lets fenced units go again, the last one first. Released plans list them the other way round.
   */
  Actions lift() {
    List<String> fenced = units.stream().filter(unit -> UnitFence.exists(host, unit)).toList();
    Actions reversed =
        fenced.stream()
            .map(unit -> Actions.of(lifting(unit), run -> UnitFence.liftAndStart(host, unit)))
            .reduce(Actions.NONE, (earlier, later) -> later.then(earlier));
    return new Actions(fenced.stream().map(this::lifting).toList(), reversed.act());
  }

  private Change lifting(String unit) {
    return Change.of(
        "unfence/" + unit + "@" + host.name(),
        "let " + unit + " start again",
        host.name(),
        "kept from starting",
        "as it was before");
  }

  private boolean mayRun(String unit) {
    SystemdUnit seen = SystemdUnit.of(host, unit);
    return seen.exists() && (seen.running() || !UnitFence.holds(host, unit));
  }

  private Change change(String unit) {
    return Change.of(
        "fence/" + unit + "@" + host.name(),
        "stop " + unit + " and keep it from starting",
        host.name(),
        "may run",
        "stopped, also after a reboot");
  }

  /**
   * It is killed, as it would be by a power cut, which etcd is made for: asked to end, etcd without
   * quorum takes seconds (3.5.35: until systemd gives up after 90 s), and an API server a minute.
   */
  void kill(String unit, String runFolder, RunContext acting) {
    String record = UnitFence.record(runFolder, unit);
    runScript(host, "fencing " + unit, FENCE, unit, UnitFence.dropIn(unit), record);
    SystemdStop.await(unit, host, acting);
  }
}
