package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.Machines;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Builds the approver of certificate requests for each remedy. */
public record Approvers(ApiClient client, WaitLimits limits) {

  /**
   * {@return a builder for new masters} Without a host, a master gets the further addresses of its
   * Machine, which this reads: the caller seldom knows the second address of a dual-stack host.
   *
   * @param lost the names whose old Nodes and Machines may still exist
   * @param hosts gives the host of a master whose key is to be made there
   */
  public CsrApprover.Builder admitting(
      List<Master> masters, List<String> lost, Function<Master, Optional<RemoteHost>> hosts) {
    return admitting(masters, lost, hosts, master -> Machines.withAddresses(client, master));
  }

  /** {@return the same, where another function finds the further addresses} */
  public CsrApprover.Builder admitting(
      List<Master> masters,
      List<String> lost,
      Function<Master, Optional<RemoteHost>> hosts,
      UnaryOperator<Master> completing) {
    CsrApprover.Builder approver = builder().lost(lost.toArray(String[]::new));
    for (Master master : masters) {
      hosts
          .apply(master)
          .ifPresentOrElse(
              host -> approver.expectNode(master.name(), master.addresses(), host),
              () ->
                  approver
                      .acceptRequestsWithoutHost()
                      .expectNode(
                          master.name(),
                          master.address(),
                          completing.apply(master).addresses().toArray(String[]::new)));
    }
    return approver;
  }

  /** {@return the approver for existing Nodes, each with its host if the SDK can log in there} */
  public CsrApprover readmitting(Map<String, Optional<RemoteHost>> nodes) {
    CsrApprover.Builder approver = builder();
    nodes.forEach((name, host) ->
        host.ifPresentOrElse(
            own -> approver.readmitNode(name, own), () -> approver.readmitNode(name)));
    return approver.build();
  }

  private CsrApprover.Builder builder() {
    return limits.set(
        WaitLimit.CERTIFICATES, CsrApprover.on(client), CsrApprover.Builder::clientLimit);
  }
}
