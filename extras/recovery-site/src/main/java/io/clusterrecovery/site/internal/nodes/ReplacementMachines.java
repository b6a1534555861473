package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.MachineReplacer;
import io.clusterrecovery.k8s.Machines;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** New masters from OpenShift's Machine API, in the place of lost ones. */
public record ReplacementMachines(
    ApiClient client, List<Master> lost, List<Master> survivors, WaitLimits limits) {

  /**
   * {@return a step that replaces them, and gives the new masters} Only its node tells which of a
   * Machine's addresses a master uses, so the step includes the approval.
   *
   * @param approval approves the certificate requests of new masters
   */
  public RecoveryStep<List<Master>> replaced(
      Instant since, Function<List<Master>, RecoveryStep<?>> approval) {
    MachineReplacer replacer =
        limits
            .set(WaitLimit.MACHINES, MachineReplacer.on(client), MachineReplacer.Builder::limit)
            .lost(lost)
            .survivors(survivors)
            .restoredAt(since)
            .build();
    return new ForwardingStep<>(
        replacer,
        run -> {
          Prepared<List<Machine>> replacing = replacer.prepare(run);
          return new Prepared<>(
              replacing.plan(),
              acting -> {
                int count = replacing.act().apply(acting).size();
                acting.carryOut(
                    approval.apply(acting.carryOut(machines(since, count).build().asMasters())));
                return acting.carryOut(machines(since, count).registered().build().asMasters());
              });
        });
  }

  private Machines.Builder machines(Instant since, int count) {
    return limits
        .set(WaitLimit.MACHINES, Machines.on(client), Machines.Builder::limit)
        .createdAfter(since)
        .count(count);
  }
}
