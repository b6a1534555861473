package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.csr.AskingNodes;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until each master Machine has a working master or a new host. A Machine's age says nothing
 * here: up to OpenShift 4.2, the controller gives an old Machine a new instance (Reconcile in
 * pkg/controller/machine/controller.go of github.com/openshift/cluster-api, as release-4.2 of
 * cluster-api-provider-aws has it).
 */
public record SuccessorMachines(KubeApi api, List<Master> working, Duration limit)
    implements RecoveryStep<List<Master>> {
  private static final Duration PACE = Duration.ofSeconds(2);

  @Override
  public String operation() {
    return "await the Machine API's new masters";
  }

  @Override
  public Prepared<List<Master>> prepare(RunContext run) {
    Wait wait = Wait.named("the Machine API's new masters", limit).every(PACE);
    return new Prepared<>(
        Plan.of(operation(), api.address()).build(),
        own -> Denials.await(own.at("the Machine API"), wait, this::look));
  }

  private Poll<List<Master>> look() {
    List<JsonObject> all = MachineDocuments.createdSince(MachineDocuments.list(api), Instant.EPOCH);
    List<JsonObject> others =
        all.stream()
            .filter(machine ->
                MachineDocuments.addresses(machine)
                    .noneMatch(address ->
                        working.stream()
                            .anyMatch(master -> MasterIdentity.of(master).hasAddress(address))))
            .toList();
    if (others.isEmpty()) {
      return Poll.never(
          Code.STEP_REFUSED,
          "The cluster has no master Machine besides those of the working masters.",
          "Create the Machines. Or make the hosts yourself, and give them with %s."
              .formatted(Setting.NEW_MASTERS));
    }
    Optional<Machine> failed =
        others.stream()
            .map(MachineDocuments::read)
            .filter(machine -> machine.phase().equals("Failed"))
            .findFirst();
    if (failed.isPresent()) {
      return Poll.never(
          Code.OPERATOR_STALLED,
          "The Machine %s has failed, and gets no new host."
              .formatted(PrintableText.text(failed.get().name())),
          "In openshift-machine-api, create a copy of it under a new name, without status and providerID. Delete the failed one, and try again.");
    }
    Set<String> asking = AskingNodes.waiting(api);
    List<Master> masters = new ArrayList<>();
    for (JsonObject machine : others) {
      List<String> addresses = MachineMasters.ownAddresses(machine, all);
      // The Machine's nodeRef can still name the lost node.
      Optional<String> node =
          MachineDocuments.names(machine).stream()
              .filter(name ->
                  asking.contains(name)
                      || NodeState.find(api, name).filter(NodeState::isReady).isPresent())
              .findFirst();
      if (node.isEmpty() || addresses.isEmpty()) {
        return Poll.notYet(
            "no kubelet of the Machine %s has reported yet"
                .formatted(PrintableText.text(JsonDocument.name(machine))));
      }
      masters.add(
          new Master(node.get(), addresses.get(0)).alsoAt(addresses.toArray(String[]::new)));
    }
    return Poll.done(masters);
  }
}
