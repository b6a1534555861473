package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.HostsWithoutLogin;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tries the hosts of the members that only the source of an advised restore lists, as its plan
 * would. Changes nothing.
 *
 * @param foreign the addresses of other clusters' hosts
 * @param inBackup finds the members of the newest backup
 */
public record FormerHosts(
    List<HostToObserve> hosts, List<String> foreign, Supplier<List<EtcdMember>> inBackup) {

  /** {@return the refusals for those that are on} Takes no time without former members. */
  List<Refusal> findRefusals(Advice restore, HostToObserve survivor, ClusterObservation seen) {
    if (restore.former().isEmpty()) {
      return List.of();
    }
    List<EtcdMember> listed =
        seen.snapshot().isPresent() && restore.needs() != Advice.Need.SNAPSHOT
            ? seen.snapshot().get().members()
            : inBackup.get();
    Stream<String> masters =
        hosts.stream()
            .filter(each -> !restore.lost().contains(each.name()))
            .flatMap(each -> each.member().stream())
            .map(HostToObserve.Member::address);
    HostToObserve.Member own = survivor.member().orElseThrow();
    return new HostsWithoutLogin(
            EtcdEndpoints.of(own.etcd().get()),
            survivor.host(),
            Set.of(),
            Stream.concat(masters, foreign.stream()).toList())
        .findRefusals(
            listed.stream()
                .filter(one -> restore.former().contains(MemberName.given(one)))
                .toList(),
            own.peerUrl());
  }
}
