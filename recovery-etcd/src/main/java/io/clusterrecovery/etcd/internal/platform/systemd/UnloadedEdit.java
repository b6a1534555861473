package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.util.Optional;
import java.util.function.Function;

/**
 * An edit of a unit that systemd has not loaded. A plan goes by the loaded unit, and the SDK's own
 * reload would bring the edit into force, such as another data directory.
 */
final class UnloadedEdit {

  private UnloadedEdit() {}

  /** {@return why the unit must not be used, if it has such an edit} */
  static Optional<Refusal> refusal(RemoteHost host, EtcdUnit unit) {
    return refusal(host, unit, part -> HostInventory.read(host, part));
  }

  static Optional<Refusal> refusal(
      RemoteHost host, EtcdUnit unit, Function<HostInventory.Part, HostInventory> inventory) {
    if (!unit.exists() || !isEdited(unit, inventory)) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.ETCD_CONFIG_UNSUPPORTED,
            "Unit '%s' on %s has changed on disk, and systemd has not loaded the change."
                .formatted(unit.name(), labelOf(host)),
            "Undo any edit of the unit and its drop-ins that you do not want, above all of the data"
                + " directory. Run 'systemctl daemon-reload', then plan again."));
  }

  /**
   * {@code NeedDaemonReload} misses a new file that overrides the unit, and up to systemd 252 at
   * least a drop-in in a new folder ({@code unit_need_daemon_reload} in {@code src/core/unit.c}).
   * Since 255 it is true for all units after any of them was enabled without a reload, as snapd
   * does it. Then the files' times decide.
   */
  private static boolean isEdited(
      EtcdUnit unit, Function<HostInventory.Part, HostInventory> inventory) {
    HostInventory.Part part = part(unit.name());
    HostAnswers files = inventory.apply(part).answers(part);
    return (files.is("NeedDaemonReload") && !files.is("all-outdated"))
        || !files.all("changed").isEmpty()
        || files.is("overridden")
        || files.all("drop-in").stream()
            .anyMatch(name -> !files.text("DropInPaths").contains("/" + name));
  }

  static HostInventory.Part part(String unit) {
    return new HostInventory.Part("unit-files", UnitFence.service(unit));
  }
}
