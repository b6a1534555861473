package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The unit or static pod that starts a component, with the files that define it.
 *
 * @param file the unit file or the manifest
 * @param unit empty for a pod
 * @param containers empty for a unit, and for a manifest that is not valid
 */
public record StartupDefinition(
    String name, String file, Optional<Unit> unit, List<PodManifest> containers) {

  /**
   * The facts of a unit.
   *
   * @param user empty for root
   * @param inUse false if it is stopped and disabled, as a package can leave it
   * @param required drop-ins, and the environment files without which it does not start
   * @param optional further environment files, and its program if that is a script
   * @param processes those that run the same program
   */
  public record Unit(
      Invocation start,
      String user,
      boolean enabled,
      boolean inUse,
      List<String> required,
      List<String> optional,
      List<Invocation> processes) {}

  /**
   * {@return the named units that exist, other running units of the control plane, and all static
   * pods} Changes nothing.
   */
  public static List<StartupDefinition> on(RemoteHost host, List<String> units) {
    HostInventory inventory =
        HostInventory.read(
            host,
            Stream.concat(
                    units.stream().map(HostInventory.Part::unit),
                    Stream.of(
                        HostInventory.Part.PROCESSES,
                        HostInventory.Part.servicesWith(LocalBalancers.UNITS),
                        HostInventory.Part.PODS))
                .toArray(HostInventory.Part[]::new));
    Map<String, StartupDefinition> found = new LinkedHashMap<>();
    for (SystemdUnit unit : inventory.units()) {
      Invocation start = Invocation.of(inventory, unit);
      if (unit.exists()
          && (units.contains(unit.name())
              || (unit.running()
                  && (CachingProgram.of(start.command()).isPresent()
                      || LocalBalancers.UNITS.contains(unit.name()))))) {
        found.putIfAbsent(unit.name(), ofUnit(inventory, unit, start));
      }
    }
    return Stream.concat(
            found.values().stream(),
            inventory.manifests().stream().map(file -> ofPod(file.path(), file.text())))
        .toList();
  }

  /** {@return a pod, named as its file without the suffix} */
  public static StartupDefinition ofPod(String file, String text) {
    Optional<PodManifest> main = PodManifest.parse(text);
    return new StartupDefinition(
        file.replaceAll("^.*/|\\.\\w+$", ""),
        file,
        Optional.empty(),
        Stream.concat(main.stream(), PodManifest.ofEachContainer(text).stream())
            .distinct()
            .toList());
  }

  private static StartupDefinition ofUnit(
      HostInventory inventory, SystemdUnit unit, Invocation start) {
    HostAnswers shown = inventory.properties(unit.name());
    boolean enabled = shown.text("UnitFileState").equals("enabled");
    List<String> required =
        Stream.concat(
                Stream.of(shown.text("DropInPaths").split(" (?=/)", -1)),
                SystemdUnit.requiredFiles(shown).stream())
            .toList();
    List<String> optional =
        Stream.concat(
                inventory.environmentFiles(unit.name()).stream().map(FileContent::path),
                start.command().stream().limit(start.script().isEmpty() ? 0 : 1))
            .toList();
    List<Invocation> processes =
        Invocation.find(
            inventory, other -> other.runs() && unit.running() && isSameProgram(start, other));
    return new StartupDefinition(
        unit.name(),
        shown.text("FragmentPath"),
        Optional.of(
            new Unit(
                start,
                shown.text("User"),
                enabled,
                enabled || !unit.activeState().equals("inactive"),
                required,
                optional,
                processes)),
        List.of());
  }

  private static boolean isSameProgram(Invocation start, Invocation process) {
    return start.name().equals(process.name())
        || (EtcdInstance.isEtcd(start) && EtcdInstance.isEtcd(process));
  }
}
