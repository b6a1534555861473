package io.clusterrecovery.etcd.internal.platform.systemd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.platform.StandardMethod;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plans the restore of a unit from one inventory. */
public record SystemdMethod(String unit, List<String> restarting, Optional<Path> tool)
    implements InventoryMethod {
  @Override
  public List<HostInventory.Part> parts() {
    return Stream.concat(
            Stream.of(HostInventory.Part.unit(unit), UnloadedEdit.part(unit)),
            restarting.stream().map(HostInventory.Part::unit))
        .toList();
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host, HostInventory inventory) {
    return EtcdUnit.in(host, inventory, unit).dataDirectory();
  }

  @Override
  public Map<String, String> settings(RemoteHost host, HostInventory inventory) {
    return SystemdService.settings(EtcdUnit.in(host, inventory, unit));
  }

  @Override
  public StandardMethod on(HostInventory inventory) {
    return new StandardMethod(
        (host, folder) ->
            new SystemdRuntime(
                host, inventory, EtcdUnit.in(host, inventory, unit), restarting, folder),
        tool);
  }

  @Override
  public Consumer<RunContext> prepareRestart(
      Restart order, HostInventory inventory, RunContext run, Plan.Builder plan) {
    return new SystemdCaches(unit, restarting, order.host(), RunFolder.of(run.runId()))
        .prepareRestart(order, inventory, plan);
  }
}
