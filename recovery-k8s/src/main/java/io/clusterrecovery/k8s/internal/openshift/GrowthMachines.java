package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import java.util.List;
import java.util.Optional;

/**
 * The effect of Machines on etcd's growth. While one master's Machine is Running, the operator
 * ignores a node without a Machine, and says so only in its log: {@code getEtcdPeerURLToAdd} in
 * pkg/operator/clustermembercontroller of openshift/cluster-etcd-operator.
 *
 * @param machines those of the control plane; none if the client may not list them
 * @param orphans the names of those whose node is gone
 */
record GrowthMachines(List<JsonObject> machines, List<String> orphans) {

  static GrowthMachines of(KubeApi api, OptionalReads reads) {
    List<JsonObject> machines =
        reads
            .read("whether each master has a Machine", () -> MachineDocuments.list(api))
            .orElse(List.of());
    return new GrowthMachines(machines, MachineDocuments.orphans(api, machines, reads));
  }

  /** {@return why the operator will not add one of these masters} */
  Optional<Refusal> refusal(List<Master> masters) {
    List<String> ignored =
        masters.stream().filter(master -> !hasMachine(master)).map(Master::name).toList();
    if (ignored.isEmpty()
        || machines.stream()
            .noneMatch(machine -> MachineDocuments.read(machine).phase().equals("Running"))) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.OPERATOR_STALLED,
            "The masters of this cluster have Machines, so etcd's operator ignores a node without one. No Machine has the address of %s."
                .formatted(String.join(", ", ignored)),
            "Create a Machine for each such host, on bare metal with its BareMetalHost, until 'oc -n openshift-machine-api describe machine' shows the host's address. Then run the step again."));
  }

  /** {@return the task that the Machines of lost masters leave} */
  Optional<String> task() {
    return orphans.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The nodes of these Machines are gone, and a ControlPlaneMachineSet does nothing until the Machines are gone too. Unless a new master uses the host of one, delete them with their hosts: oc -n openshift-machine-api delete machine "
                + String.join(" ", orphans));
  }

  private boolean hasMachine(Master master) {
    return machines.stream()
        .filter(machine -> !MachineDocuments.isDeleted(machine))
        .flatMap(machine -> MachineDocuments.read(machine).internalIps().stream())
        .flatMap(address -> IpAddresses.parse(address).stream())
        .anyMatch(address ->
            master.addresses().stream()
                .map(IpAddresses::parse)
                .anyMatch(Optional.of(address)::equals));
  }
}
