package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One observation of the control plane's Machines.
 *
 * @param documents the Machines of the control plane
 * @param managed whether a ControlPlaneMachineSet makes a new one for each that is deleted
 * @param alive the names of lost nodes whose kubelets still report
 * @param orphans the names of Machines whose nodes are gone, if there is such a set
 */
record MachineObservation(
    List<JsonObject> documents, boolean managed, Set<String> alive, List<String> orphans) {

  static MachineObservation of(
      KubeApi api, ReplacementSettings settings, Instant restoredAt, OptionalReads reads) {
    Set<String> alive = new HashSet<>();
    for (Master master : settings.lost()) {
      if (LostNode.readAsAllowed(api, master.name()).isAlive(restoredAt)) {
        alive.add(master.name());
      }
    }
    List<JsonObject> machines = MachineDocuments.list(api);
    boolean managed = MachineSet.active(api).isPresent();
    return new MachineObservation(
        machines,
        managed,
        alive,
        managed ? MachineDocuments.orphans(api, machines, reads) : List.of());
  }

  /** {@return the Machine of that master from before the restore} */
  Optional<JsonObject> old(Master master, Instant restoredAt) {
    return documents.stream()
        .filter(machine -> MachineDocuments.read(machine).created().isBefore(restoredAt))
        .filter(machine -> isOf(machine, master))
        .findFirst();
  }

  /** {@return the Machines that were made after the restore} */
  List<Machine> fresh(Instant restoredAt) {
    return MachineDocuments.createdSince(documents, restoredAt).stream()
        .map(MachineDocuments::read)
        .toList();
  }

  List<String> names() {
    return documents.stream().map(m -> JsonDocument.name(m)).toList();
  }

  static boolean isOf(JsonObject document, Master master) {
    Machine machine = MachineDocuments.read(document);
    return machine.node().equals(master.name())
        || MasterIdentity.of(master).hasAnyAddress(machine.internalIps());
  }
}
