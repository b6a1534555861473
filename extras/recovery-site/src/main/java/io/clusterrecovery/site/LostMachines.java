package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.MachineReplacer;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.List;

/** New masters from OpenShift's Machine API, in the place of lost ones. */
record LostMachines(ApiClient client, List<Master> lost, List<Master> survivors) {

  /** {@return a step that replaces them, and gives the new masters} */
  RecoveryStep<List<Master>> replaced(Instant since) {
    return MachineReplacer.on(client)
        .lost(lost)
        .survivors(survivors)
        .restoredAt(since)
        .build()
        .map(machines -> machines.stream().map(LostMachines::master).toList());
  }

  private static Master master(Machine machine) {
    return new Master(machine.node(), machine.internalIps().get(0))
        .alsoAt(machine.internalIps().toArray(String[]::new));
  }
}
