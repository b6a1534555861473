package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.site.internal.nodes.Approvers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Approves the requests of the new masters of an {@link EtcdOperatorChange}. A reinstalled host
 * keeps its Machine, which must not hold its request. So a name counts as lost if its master has
 * failed, or if no Node has it.
 *
 * @param since older requests are ignored
 */
record SuccessorApproval(
    Approvers approvers, List<Master> masters, List<String> failed, Instant since)
    implements RecoveryStep<CsrReport> {
  @Override
  public String operation() {
    return "approve certificate requests";
  }

  @Override
  public Prepared<CsrReport> prepare(RunContext run) {
    List<String> lost =
        masters.stream()
            .map(Master::name)
            .filter(name ->
                failed.contains(name)
                    || ControlPlane.findRegistration(approvers.client(), name).isEmpty())
            .toList();
    return approvers
        .admitting(masters, lost, master -> Optional.empty())
        .createdAfter(since)
        .build()
        .prepare(run);
  }

  @Override
  public String toString() {
    return operation() + " of " + masters;
  }
}
