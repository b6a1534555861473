package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The survivor's inventory for one preparation, and the method's answers from it. A method that is
 * no {@link InventoryMethod} reads the host itself. The gate and the actions never get this.
 */
final class SurvivorInventory {
  private final RestoreSettings settings;
  private final RemoteHost host;
  private final Optional<InventoryMethod> builtIn;
  private @Nullable HostInventory inventory;

  SurvivorInventory(RestoreSettings settings) {
    this.settings = settings;
    this.host = settings.survivor();
    this.builtIn = settings.platform().byInventory();
  }

  /** Reads at the first call, because some plans end before they need the host. */
  synchronized HostInventory inventory() {
    if (inventory == null) {
      inventory =
          builtIn
              .map(method -> method.read(host))
              .orElseGet(() -> HostInventory.readPrograms(host));
    }
    return inventory;
  }

  /** {@return the programs on the survivor, or on another host of an API server} */
  HostInventory programsOn(RemoteHost any) {
    return any.equals(host) ? inventory() : HostInventory.readPrograms(any);
  }

  Optional<String> dataDirectory() {
    return builtIn
        .map(method -> method.dataDirectory(host, inventory()))
        .orElseGet(() -> settings.method().dataDirectory(host));
  }

  /** {@return etcd's settings; none if the SDK does not know what starts etcd} */
  Map<String, String> etcdSettings() {
    return builtIn
        .map(method -> method.settings(host, inventory()))
        .or(() -> settings.service().map(service -> service.settings(host)))
        .orElse(Map.of());
  }

  Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    return builtIn
        .map(method -> method.on(inventory()).prepare(order, run, plan))
        .orElseGet(() -> settings.method().prepare(order, run, plan));
  }

  Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    return builtIn
        .map(method -> method.on(inventory()).prepareOwnData(order, run, plan))
        .orElseGet(() -> settings.method().prepareOwnData(order, run, plan));
  }

  Consumer<RunContext> prepareRestart(Restart order, RunContext run, Plan.Builder plan) {
    return builtIn
        .map(method -> method.prepareRestart(order, inventory(), run, plan))
        .orElseGet(() -> settings.method().prepareRestart(order, run, plan));
  }
}
