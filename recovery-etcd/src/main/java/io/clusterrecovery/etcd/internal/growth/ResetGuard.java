package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.InUseRules;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps kubeadm's join from resetting another cluster's member. The traces of an earlier join by
 * the SDK permit that reset, and do not say for which cluster that join was.
 */
public record ResetGuard(HistoryGuard histories) {
  List<Refusal> check(EtcdEndpoints cluster, List<MemberToAdd> joining, RunId run) {
    List<KnownHost> hosts =
        joining.stream()
            .filter(add ->
                histories.observer().hasData(add.host(), List.of()) && !isTakenOver(add, run))
            .map(add -> KnownHost.of(add.name(), KnownHost.Part.IS_NEW, add.host()))
            .toList();
    if (hosts.isEmpty()) {
      return List.of();
    }
    List<HostHistory> seen = histories.observe(hosts).hosts();
    return Stream.concat(
            seen.stream()
                .filter(host -> host.part() == KnownHost.Part.IS_NEW)
                .flatMap(host -> host.failure().stream()),
            new InUseRules(seen, histories.masters())
                .beside(histories.observer().observe(cluster)).stream())
        .toList();
  }

  /** The run's first plan has judged such a host, and knew all masters. */
  private static boolean isTakenOver(MemberToAdd add, RunId run) {
    return KubeadmTraces.read(add.host()).takeover().equals(Optional.of(run.toString()));
  }
}
