package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.Machines;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.function.Function;

/**
 * A step about hosts that the caller has given, with the further addresses of their Machines. The
 * caller seldom knows the second address of a dual-stack host, and its certificate request has it.
 */
record MachineAddresses<R>(
    ApiClient client, List<Master> masters, Function<List<Master>, RecoveryStep<R>> step)
    implements RecoveryStep<R> {
  @Override
  public String operation() {
    return step.apply(masters).operation();
  }

  @Override
  public Prepared<R> prepare(RunContext run) {
    return step.apply(
            masters.stream().map(master -> Machines.withAddresses(client, master)).toList())
        .prepare(run);
  }

  @Override
  public String toString() {
    return step.apply(masters).toString();
  }
}
