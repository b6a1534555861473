package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.members.HostsWithoutLogin;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tries the hosts of the members that only the source of an advised restore lists, as its plan
 * would: at SSH's port, and at etcd's. Changes nothing.
 *
 * @param foreign the addresses of other clusters' hosts
 * @param reassigned those among them that a restore does not look at
 * @param inBackup finds the members of the newest backup
 */
public record FormerHosts(
    List<HostToObserve> hosts,
    List<String> foreign,
    List<String> reassigned,
    Supplier<List<EtcdMember>> inBackup) {

  /** {@return one refusal for all that are on} Takes no time without former members. */
  Optional<Refusal> findRefusal(Advice restore, HostToObserve survivor, ClusterObservation seen) {
    if (restore.former().isEmpty()) {
      return Optional.empty();
    }
    List<EtcdMember> listed =
        seen.snapshot().isPresent() && restore.needs() != Advice.Need.SNAPSHOT
            ? seen.snapshot().get().members()
            : inBackup.get();
    List<String> masters =
        hosts.stream()
            .filter(each -> !restore.lost().contains(each.name()))
            .flatMap(each -> each.member().stream())
            .map(HostToObserve.Member::address)
            .toList();
    List<String> apart = Stream.concat(masters.stream(), reassigned.stream()).toList();
    List<String> signs =
        Concurrently.map(
                listed.stream()
                    .filter(one -> restore.former().contains(MemberName.given(one)))
                    .toList(),
                one ->
                    findSign(one, survivor, apart).map(sign -> MemberName.given(one) + ": " + sign))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    return signs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.QUORUM_UNKNOWN,
                "Hosts of former members are on, and could form a second cluster (%s)."
                    .formatted(String.join("; ", signs)),
                "Leave a host running if it has another purpose by now, or belongs to a copy of this cluster: the plan has the ways on. Of the others, diagnose first on one that runs etcd, which may have newer data. Then switch them off."));
  }

  /** Nothing counts at the addresses that are set apart. */
  private Optional<String> findSign(EtcdMember former, HostToObserve survivor, List<String> apart) {
    HostToObserve.Member own = survivor.member().orElseThrow();
    EtcdEndpoints etcd = EtcdEndpoints.of(own.etcd().get());
    List<String> explained = Stream.concat(apart.stream(), foreign.stream()).toList();
    Supplier<Optional<String>> ssh =
        Concurrently.supply(() ->
            new HostsWithoutLogin(etcd, survivor.host(), Set.of(), explained)
                .findSign(former, own.peerUrl()));
    Places places =
        new Places(
            List.of(new Place(Place.Kind.LOST, "", former, Optional.empty())),
            List.of(),
            new Places.Marks(Set.of(), Map.of(), Optional.empty(), apart, foreign));
    return new PlaceObserver(etcd, survivor.host())
        .findRunning(places, false).stream()
            .flatMap(found -> Places.urls(former))
            .findFirst()
            .map(url -> "etcd answers at " + Urls.host(url))
            .or(ssh);
  }
}
