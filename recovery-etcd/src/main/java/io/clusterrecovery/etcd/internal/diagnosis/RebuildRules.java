package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The ways round a repair by hand on a master of kubeadm: pure functions of what was seen. A join
 * writes all of kubeadm's files anew, so it needs no knowledge of the fault.
 *
 * <p>A join is offered only if all other members serve, the failing part works on another master,
 * the fault has lasted, and no other cause is open. It does not help with the host's disk, clock,
 * network or programs.
 */
record RebuildRules(ClusterObservation seen, MemberRoster roster, List<Finding> found) {
  List<Finding> find() {
    return roster.those(look -> look.host() == Host.ANSWERS).stream()
        .flatMap(look ->
            (canJoinAnew(look) ? findJoin(look) : findPhases(look))
                .map(way -> Finding.of(rankFor(look), List.of(), List.of(way))).stream())
        .toList();
  }

  /** A part without a known cure may only suffer from a cause elsewhere. */
  private Rank rankFor(MemberObservation look) {
    List<Cause> uncured = causes(Rank.NO_CURE::equals).toList();
    return !crashes(look) && repairsOn(look).allMatch(uncured::contains)
        ? Rank.NO_CURE_ALTERNATIVE
        : Rank.ALTERNATIVE;
  }

  private Stream<Cause> causes(Predicate<Rank> which) {
    return found.stream()
        .filter(one -> which.test(one.rank()))
        .flatMap(one -> one.causes().stream());
  }

  /** The advice is then to read etcd's log, and to start it. */
  private boolean crashes(MemberObservation look) {
    return look.process() == ProcessState.CRASHES
        && roster.isSound(look)
        && look.causes().isEmpty();
  }

  /**
   * etcd adds a member only while all others serve. kubeadm needs a whole master for the cluster's
   * keys. And any other open cause may be the real one, or may stop the join.
   */
  private boolean canJoinAnew(MemberObservation look) {
    List<MemberObservation> others =
        roster.those(other -> !other.equals(look) && roster.isListed(other));
    return !lacks(look, Verdict.Lack.PORT)
        && !lacks(look, Verdict.Lack.SERVER)
        && repairsOn(look).noneMatch(this::failsEverywhere)
        && others.stream().allMatch(other -> other.quorum() && other.host() == Host.ANSWERS)
        && !others.isEmpty()
        && (crashes(look) || repairsOn(look).anyMatch(this::hasLasted))
        && causes(rank -> rank != Rank.CONSEQUENCE)
            .filter(cause ->
                CauseTraits.of(cause).urgency() != CauseTraits.Urgency.PAST
                    && cause.kind() != Kind.HALF_MADE)
            .allMatch(cause ->
                cause.host().equals(look.name()) && CauseTraits.isEndedByJoin(cause.kind()));
  }

  private boolean hasLasted(Cause cause) {
    return seen.verdictOf(cause).filter(Verdict::recent).isEmpty();
  }

  /** A lease that nobody holds is no fault of one host. */
  private boolean failsEverywhere(Cause cause) {
    List<Link> elsewhere =
        seen.verdictOf(cause).stream()
            .flatMap(own ->
                seen.verdicts().stream()
                    .map(Verdict::link)
                    .filter(link ->
                        link.part() == own.link().part() && !link.host().equals(cause.host())))
            .toList();
    return !elsewhere.isEmpty() && elsewhere.stream().noneMatch(Link::isProven);
  }

  private boolean lacks(MemberObservation look, Verdict.Lack what) {
    return seen.verdicts().stream()
        .anyMatch(verdict -> verdict.link().host().equals(look.name()) && verdict.lack() == what);
  }

  private Optional<Advice> findJoin(MemberObservation look) {
    if (!crashes(look) && repairsOn(look).noneMatch(this::isByHand)) {
      return Optional.empty();
    }
    List<String> host = List.of(look.name());
    return Optional.of(
        new Advice(
            Action.REPLACE,
            "Or let %s join anew, which writes all of kubeadm's files there again. Its old data and files are moved aside. %s"
                .formatted(look.name(), RemedyRules.KEEPS_SERVED),
            host,
            List.of(),
            host,
            List.of(),
            List.of(),
            Need.REPAIR));
  }

  private Stream<Cause> repairsOn(MemberObservation look) {
    return causes(rank -> rank != Rank.CONSEQUENCE)
        .filter(
            cause -> cause.host().equals(look.name()) && CauseTraits.isEndedByJoin(cause.kind()));
  }

  /** A part that the SDK could not ask may need no repair, and a join brings no network plugin. */
  private boolean isByHand(Cause cause) {
    return cause.commands().isEmpty()
        && !(cause.kind() == Kind.CERTIFICATE_EXPIRED && seen.renewable())
        && seen.verdictOf(cause)
            .map(Verdict::link)
            .map(link ->
                link.state().isBroken() && (link.part() != Link.Part.NODE || link.cure().isEmpty()))
            .orElse(true);
  }

  private Optional<Advice> findPhases(MemberObservation look) {
    return Optional.of(look)
        .filter(any -> lacks(look, Verdict.Lack.FILE))
        .filter(any -> repairsOn(look).anyMatch(this::isByHand))
        .map(any ->
            Advices.of(
                Action.CURE,
                "If you have no copy, kubeadm can write most of its files on %s again. docs/platforms/kubeadm.md, 'A file is lost', has the command for each."
                    .formatted(look.name()),
                List.of(look.name()),
                Need.REPAIR));
  }
}
