package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Finding.Conclusion;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects the findings about etcd and the masters: a pure function of what was seen. It compares
 * none of them with another; the package {@code ranking} does.
 */
final class DiagnosisRules {
  private final ClusterObservation seen;
  private final MemberRoster roster;
  private final PlatformLimits platform;
  private final MovedHosts moved;

  private DiagnosisRules(
      ClusterObservation seen, PlatformLimits platform, List<MovedHosts.Moved> moved) {
    this.seen = seen;
    this.roster = MemberRoster.of(seen.members());
    this.platform = platform;
    this.moved = new MovedHosts(seen, moved, platform);
  }

  static Findings find(
      ClusterObservation seen, PlatformLimits platform, List<MovedHosts.Moved> moved) {
    DiagnosisRules rules = new DiagnosisRules(seen, platform, moved);
    return new ChoiceRules(seen, rules.roster)
        .choice()
        .map(rules::ofTwoHistories)
        .orElseGet(rules::ofOneHistory)
        .and(seen.locks().find(MemberRoster.names(rules.roster.those(MemberObservation::quorum))));
  }

  /** The other rules rest on one member list, so they have nothing to say here. */
  private Findings ofTwoHistories(ChoiceRules.Choice choice) {
    List<Cause> unmounted =
        roster.looks().stream()
            .flatMap(look -> look.causes().stream())
            .filter(cause -> cause.kind() == Kind.NOT_MOUNTED)
            .toList();
    // Nobody can join a cluster with a wrong peer URL. The choice corrects only a lone member's.
    List<Cause> unjoinable =
        roster.those(look -> look.quorum() && look.members().size() > 1).stream()
            .flatMap(look -> look.causes().stream())
            .filter(cause -> cause.kind() == Kind.WRONG_PEER_URL)
            .toList();
    List<Prescription> ways = new ArrayList<>(choice.ways());
    if (!unjoinable.isEmpty()) {
      ways.add(0, Prescription.of(new CureRules(seen, roster, moved).cure(unjoinable)));
    }
    return findings(
        new Conclusion(choice.situation(), choice.summary()),
        List.of(
            new Finding(
                Rank.CHOICE,
                Stream.concat(unmounted.stream(), unjoinable.stream()).toList(),
                ways)));
  }

  private Findings ofOneHistory() {
    CureRules cures = new CureRules(seen, roster, moved);
    RemedyRules remedies = new RemedyRules(seen, roster, platform);
    SituationRules situation = new SituationRules(seen, roster);
    Optional<Finding> rollback = seen.leftovers().findRollback(roster);
    Conclusion state =
        new Conclusion(
            situation.situation(),
            situation.summary(cures.causes())
                + (rollback.isPresent() ? " A restore has stopped halfway." : ""));

    List<Finding> found = new ArrayList<>(cures.find());
    rollback.ifPresent(found::add);
    findNetworkFault().ifPresent(found::add);
    moved.find(state).ifPresent(found::add);
    found.addAll(remedies.find());
    if (found.stream().flatMap(one -> one.ways().stream()).anyMatch(Prescription::restores)) {
      SpareData.findBest(seen, roster).ifPresent(found::add);
    }
    if (rollback.isEmpty() && situation.unseen().isEmpty() && isFencedBesideSilent(found)) {
      found.add(Finding.of(Rank.ALTERNATIVE, List.of(), remedies.restoreOrSwitchOn()));
    }
    if (platform.joinsByKubeadm()) {
      found.addAll(new RebuildRules(seen, roster, List.copyOf(found)).find());
    }
    return findings(state, found);
  }

  private Findings findings(Conclusion state, List<Finding> found) {
    return new Findings(
        roster.looks().stream().map(roster::health).toList(), seen.snapshot(), state, found);
  }

  /** {@return whether the first cure is for fences whose run may have restored on a silent host} */
  private boolean isFencedBesideSilent(List<Finding> found) {
    return !roster.hasQuorum()
        && !roster.those(look -> look.host() == Host.SILENT).isEmpty()
        && found.stream()
            .filter(one -> one.rank() == Rank.FIRST_CURE)
            .limit(1)
            .anyMatch(first ->
                first.causes().stream()
                    .map(Cause::host)
                    .allMatch(seen.leftovers().fences()::containsKey));
  }

  /** A member's own answer outweighs the caller's word that its host is off. */
  private Optional<Finding> findNetworkFault() {
    List<MemberObservation> beyond = roster.those(MemberObservation::answersOnlyDirectly);
    if (beyond.isEmpty()) {
      return Optional.empty();
    }
    Advice repair =
        Advices.of(
            Action.CURE,
            "Do not restore: etcd on %1$s answers this machine, and is not lost. Repair the network between the masters, and the SSH login to %1$s."
                .formatted(words(beyond)),
            MemberRoster.names(beyond),
            Need.REPAIR);
    return Optional.of(Finding.of(Rank.UNSEEN, List.of(), List.of(repair)));
  }
}
