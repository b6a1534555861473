package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.restore.SupersededPlaces;
import io.clusterrecovery.internal.shared.host.Reassigned;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;

/**
 * Asks the places of the members that a restore has dropped. No member list and no site file has
 * them any more, so a cluster looks healthy beside them. Changes nothing.
 *
 * @param foreign the addresses that the person calls another cluster's
 */
public record OldClusterObserver(List<HostToObserve> hosts, List<String> foreign, Remarks remarks) {
  private static final String CLAIM = "the cluster from before the restore is off (%s)";

  /** {@return the places at which former members serve} Takes no time without such a record. */
  public List<Sighting> findServing(ClusterObservation seen) {
    List<String> answering =
        MemberRoster.names(
            seen.members().stream().filter(look -> look.host() == Host.ANSWERS).toList());
    List<HostToObserve> lookouts =
        hosts.stream().filter(each -> answering.contains(each.name())).toList();
    SupersededPlaces dropped =
        SupersededPlaces.merge(
            Concurrently.map(lookouts, each -> SupersededPlaces.find(each.host())).stream()
                .flatMap(Optional::stream)
                .toList());
    if (dropped.isEmpty()) {
      return List.of();
    }
    Places places = placesBeside(seen.members(), dropped);
    return Concurrently.map(lookouts, each -> askFrom(each, places)).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** {@link ChoiceRules} compares the hosts that have answered, so their members are left out. */
  private Places placesBeside(List<MemberObservation> looks, SupersededPlaces dropped) {
    List<MemberObservation> current =
        looks.stream()
            .filter(look -> look.quorum() || look.id().filter(dropped.ids()::contains).isEmpty())
            .toList();
    List<String> searched = looks.stream().flatMap(look -> look.id().stream()).toList();
    List<String> reassigned =
        hosts.stream()
            .filter(each -> each.host() instanceof Reassigned)
            .flatMap(each -> each.member().stream())
            .map(HostToObserve.Member::address)
            .toList();
    return new Places(
            dropped.places(),
            current.stream().flatMap(look -> look.members().stream()).distinct().toList(),
            new Places.Marks(
                dropped.ids(),
                dropped.clusterIds(),
                current.stream()
                    .flatMap(look -> look.history().flatMap(MemberHistory::identity).stream())
                    .findFirst(),
                reassigned,
                foreign))
        .only(place -> !searched.contains(place.member().id()));
  }

  private List<Sighting> askFrom(HostToObserve each, Places places) {
    try {
      EtcdEndpoints etcd = EtcdEndpoints.of(each.member().orElseThrow().etcd().get());
      return new PlaceObserver(etcd, each.host()).findRunning(places, true);
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      remarks.unproven().accept(CLAIM.formatted(each.name() + " could not ask"));
      return List.of();
    }
  }

  /** {@return the findings, with the one about those places if there are any} A pure function. */
  public static Findings addTo(Findings known, List<Sighting> serving) {
    if (serving.isEmpty()) {
      return known;
    }
    String old = MemberName.inWords(Sighting.labelsWithAddresses(serving));
    List<String> own =
        known.members().stream()
            .filter(member -> member.etcd() == MemberHealth.Etcd.SERVING)
            .map(MemberHealth::name)
            .toList();
    Advice choose =
        Advices.of(
            Advice.Action.CURE,
            "Clients may have written to the old cluster: run 'recover diagnose' on one of its hosts to see what it has. To give that up, stop etcd and the API server for good on %s."
                    .formatted(old)
                + (own.isEmpty()
                    ? " Until then the SDK restores nothing."
                    : " To keep it instead, stop them on %s.".formatted(MemberName.inWords(own))),
            List.of(),
            Advice.Need.CHOICE);
    String sign = "Members that a restore has dropped serve again: %s.".formatted(old);
    Finding found = Finding.of(Rank.OBJECTION, List.of(), List.of(choose));
    return known.and(
        List.of(
            own.isEmpty()
                ? found.concluding(known.situation(), sign + " " + known.conclusion().summary())
                : found.concluding(
                    Situation.TWO_CLUSTERS,
                    "%s The restored cluster serves on %s, so two clusters take writes."
                        .formatted(sign, MemberName.inWords(own)))));
  }
}
