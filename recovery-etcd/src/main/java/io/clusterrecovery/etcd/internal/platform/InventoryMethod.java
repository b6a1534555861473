package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A built-in method that plans a restore from one inventory of the survivor. Its actions read the
 * host afresh.
 */
public interface InventoryMethod {
  /** {@return the parts that it needs beside the clock, processes, services and static pods} */
  List<HostInventory.Part> parts();

  Optional<String> dataDirectory(RemoteHost host, HostInventory inventory);

  /** {@return etcd's settings by the names of their flags, with paths as the host has them} */
  Map<String, String> settings(RemoteHost host, HostInventory inventory);

  /** {@return the method for the host of this inventory, and for no other} */
  StandardMethod on(HostInventory inventory);

  Consumer<RunContext> prepareRestart(
      Restart order, HostInventory inventory, RunContext run, Plan.Builder plan);

  /** {@return the new addresses of the members whose settings and certificates it changes} */
  default Map<String, String> movedMembers() {
    return Map.of();
  }

  /** Reads all parts. Changes nothing. */
  default HostInventory read(RemoteHost host) {
    return HostInventory.read(
        host,
        Stream.concat(
                Stream.of(HostInventory.Part.CLOCK),
                Stream.of(HostInventory.Part.programsAnd(parts().stream())))
            .toArray(HostInventory.Part[]::new));
  }
}
