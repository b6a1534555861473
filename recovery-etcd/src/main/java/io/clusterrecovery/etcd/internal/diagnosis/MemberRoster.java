package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Etcd;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.history.DescriptionRules;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The hosts against the member list of the cluster: pure functions of what was seen.
 *
 * @param reference the host whose list counts; empty if no list can be read
 * @param listed that list; without one, a voter for each host
 */
record MemberRoster(
    List<MemberObservation> looks, Optional<MemberObservation> reference, List<EtcdMember> listed) {

  /** A list with quorum counts most, then that of a member that no other has removed. */
  static MemberRoster of(List<MemberObservation> looks) {

    Optional<MemberObservation> reference =
        looks.stream()
            .filter(look -> !look.members().isEmpty())
            .max(
                Comparator.comparing(MemberObservation::quorum)
                    .thenComparing(
                        look -> looks.stream().noneMatch(other -> other.hasRemoved(look)))
                    .thenComparing(look -> look.process() != ProcessState.FENCED)
                    .thenComparingLong(MemberObservation::index));
    return new MemberRoster(
        looks,
        reference,
        reference
            .map(MemberObservation::members)
            .orElseGet(() -> looks.stream().map(MemberRoster::assumed).toList()));
  }

  private static EtcdMember assumed(MemberObservation look) {
    return new EtcdMember(
        look.id().orElse(look.name()),
        look.member(),
        List.of(look.peerUrl()),
        List.of(),
        EtcdMember.Role.VOTER);
  }

  boolean hasQuorum() {
    return reference.filter(MemberObservation::quorum).isPresent();
  }

  int voters() {
    return (int) listed.stream().filter(EtcdMember::votes).count();
  }

  int needed() {
    return new Quorum(voters()).needed();
  }

  Optional<EtcdMember> entry(MemberObservation look) {
    return listed.stream()
        .filter(entry -> look.id().filter(entry.id()::equals).isPresent())
        .findFirst()
        .or(() -> listed.stream().filter(entry -> entry.name().equals(look.member())).findFirst())
        .or(() ->
            listed.stream()
                .filter(entry -> look.isMeantBy(entry) && !hasReplaced(entry, look))
                .findFirst());
  }

  /**
   * A host that answers without data may be that member's own, and a list without quorum may be
   * old.
   */
  private boolean hasReplaced(EtcdMember entry, MemberObservation look) {
    return hasQuorum()
        && (look.host() != Host.ANSWERS || look.id().isPresent())
        && DescriptionRules.isSuccessor(
            entry, look.member(), looks.stream().map(MemberObservation::member).toList(), listed);
  }

  boolean isListed(MemberObservation look) {
    return entry(look).isPresent();
  }

  boolean votes(MemberObservation look) {
    return entry(look).filter(EtcdMember::votes).isPresent();
  }

  /** {@return whether the host has sound data of the member that the list has for it} */
  boolean isSound(MemberObservation look) {
    return look.data() == Data.SOUND && hasOwnData(look);
  }

  List<MemberObservation> soundVoters() {
    return those(look -> votes(look) && isSound(look));
  }

  boolean hasOwnData(MemberObservation look) {
    return entry(look).filter(entry -> look.id().map(entry.id()::equals).orElse(true)).isPresent()
        && reference.filter(other -> areApart(look, other)).isEmpty();
  }

  List<MemberHistory> histories() {
    return looks.stream().flatMap(look -> look.history().stream()).toList();
  }

  private boolean areApart(MemberObservation one, MemberObservation other) {
    return one.history()
        .flatMap(first ->
            other.history().filter(second -> Histories.areApart(first, second, histories())))
        .isPresent();
  }

  /** {@return whether a host that answers can only come back by joining with empty data} */
  boolean mustJoin(MemberObservation look) {
    return look.host() == Host.ANSWERS
        && (look.process() == ProcessState.NOT_INSTALLED
            || look.has(Cause.Kind.HALF_MADE)
            || (look.process() == ProcessState.FENCED && hasQuorum())
            || look.data().isBroken()
            || !hasOwnData(look));
  }

  List<EtcdMember> undescribed() {
    return listed.stream()
        .filter(entry ->
            looks.stream().noneMatch(look -> entry(look).filter(entry::equals).isPresent()))
        .toList();
  }

  List<MemberObservation> those(Predicate<MemberObservation> which) {
    return looks.stream().filter(which).toList();
  }

  MemberHealth health(MemberObservation look) {
    return new MemberHealth(
        look.name(),
        look.host(),
        state(look),
        look.data(),
        look.members().isEmpty() ? OptionalLong.empty() : OptionalLong.of(look.revision()),
        look.evidence());
  }

  private Etcd state(MemberObservation look) {
    Optional<EtcdMember> entry = entry(look);
    if (look.quorum() || look.process() == ProcessState.NOT_INSTALLED) {
      return look.quorum() ? Etcd.SERVING : Etcd.NOT_INSTALLED;
    }
    if (entry.isEmpty()
        && !(look.host() == Host.SILENT && new Side(histories()).seemsFoundedAlone())
        && reference
            .filter(other -> areApart(look, other) && look.process() != ProcessState.FENCED)
            .isEmpty()) {
      return Etcd.REMOVED;
    }
    if (entry.filter(member -> !member.started()).isPresent() && !isSound(look)) {
      return Etcd.NEVER_STARTED;
    }
    return switch (look.process()) {
      case SERVES, ANSWERS, RUNS ->
          entry.filter(member -> !member.votes()).isPresent() ? Etcd.LEARNER : Etcd.RUNNING;
      case STARTING -> Etcd.STARTING;
      case CRASHES -> Etcd.CRASHING;
      case STOPPED -> Etcd.STOPPED;
      case FENCED -> Etcd.FENCED;
      case NOT_INSTALLED, UNKNOWN -> Etcd.UNKNOWN;
    };
  }

  static List<String> names(List<MemberObservation> looks) {
    return looks.stream().map(MemberObservation::name).toList();
  }

  /** {@return the names as a sentence has them: "a, b and c"} */
  static String words(List<MemberObservation> looks) {
    return MemberName.inWords(names(looks));
  }
}
