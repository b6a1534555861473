package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.nodes.MasterBalancers;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Adds to a check the losses after which no master would serve the cluster's endpoint. */
public record BalancerForecast(Cluster cluster, CheckFindings findings) {
  public void check(List<ClusterHost> answering) {
    List<ClusterHost> masters =
        answering.stream()
            .filter(host -> host.runs(ClusterHost.Role.API) && host.runs(ClusterHost.Role.ETCD))
            .toList();
    findings
        .attempt(
            Scenario.about(masters),
            () -> MasterBalancers.read(Masters.of(masters), one -> cluster.connect(one.name())))
        .ifPresent(seen -> {
          masters.forEach(
              host -> seen.findGap(host.name()).ifPresent(gap -> refuse(host, gap, seen)));
          seen.findOnlyBackend(Masters.of(masters)).ifPresent(this::refuseOnlyBackend);
        });
  }

  private void refuseOnlyBackend(Master only) {
    findings.refuse(
        new Refusal(
            Code.ENDPOINT_UNREACHABLE,
            "Of today's masters, HAProxy lists only %s.".formatted(only.name()),
            "On each master, list all of today's masters in the settings of HAProxy and keepalived, and reload both."),
        Set.of(new Scenario(Disaster.MASTER_LOST, only.name())));
  }

  private void refuse(ClusterHost lacking, LocalBalancers.Gap gap, MasterBalancers seen) {
    Set<Scenario> scenarios = new HashSet<>(Scenario.surviving(List.of(lacking)));
    if (seen.dependsOn(gap.peer())) {
      scenarios.add(new Scenario(Disaster.MASTER_LOST, gap.peer()));
    }
    findings.refuse(new Refusal(Code.ENDPOINT_UNREACHABLE, gap.found(), gap.cure()), scenarios);
  }
}
