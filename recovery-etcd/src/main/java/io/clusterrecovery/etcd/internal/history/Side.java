package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Sides;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members that share one history. */
public record Side(List<MemberHistory> members) {
  /** The leases of an idle control plane take more than a week to reach this revision. */
  private static final long YOUNG = 1_000_000;

  public Side {
    members = List.copyOf(members);
  }

  public List<String> names() {
    return members.stream().map(MemberHistory::name).distinct().sorted().toList();
  }

  /** {@return the names as a sentence has them} */
  public String words() {
    return MemberName.inWords(names());
  }

  public long revision() {
    return members.stream().mapToLong(MemberHistory::revision).max().orElse(0);
  }

  public boolean serves() {
    return members.stream().anyMatch(MemberHistory::serves);
  }

  /** {@return whether no etcd runs on this side's data, so that it cannot be serving unseen} */
  boolean isStopped() {
    return members.stream().allMatch(MemberHistory::isStopped);
  }

  /** {@return whether this side has never had a write} */
  public boolean isBlank() {
    return members.stream().allMatch(MemberHistory::isBlank);
  }

  /** {@return the length of its member list, which can have hosts that the SDK has not seen} */
  public int countMembers() {
    return members.stream().mapToInt(one -> one.members().size()).max().orElse(0);
  }

  Optional<ClusterIdentity> identity() {
    return members.stream().flatMap(one -> one.identity().stream()).findFirst();
  }

  Optional<String> clusterId() {
    return members.stream().flatMap(one -> one.clusterId().stream()).findFirst();
  }

  /** {@return whether the cluster is young, and has none of the installer's objects} */
  public boolean isBare() {
    return revision() < YOUNG && members.stream().anyMatch(MemberHistory::bare);
  }

  /**
   * {@return whether the cluster is bare or has never had a second member, and comes from no
   * restore}
   */
  public boolean seemsFoundedAlone() {
    boolean alwaysAlone =
        members.stream()
            .anyMatch(one ->
                one.isCurrent()
                    && one.members().size() == 1
                    && one.removed().filter(Set::isEmpty).isPresent());
    return (isBare() || alwaysAlone) && revision() < RestoreRecord.BUMP && restore().isEmpty();
  }

  /** {@return whether this side was founded without the other's data} */
  public boolean isFoundedEmptyBeside(Side other) {
    return isBlank()
        || (isBare()
            && !other.isBare()
            && other.revision() > 1
            && !identity().equals(other.identity()));
  }

  /**
   * {@return whether this side may be members of the other one that have started again without
   * data} They have less than the other side, which lists them. And they either have founded a
   * cluster of one, or have got the old ids again.
   */
  public boolean mayBeEmptiedPartOf(Side other) {
    return revision() < other.revision()
        && members.stream()
            .allMatch(one -> other.members.stream().anyMatch(by -> by.listsNameOf(one)))
        && ((seemsFoundedAlone() && other.countMembers() > 1)
            || other.members.stream()
                .allMatch(one -> members.stream().anyMatch(by -> by.lists(one))));
  }

  /** {@return the newest recorded restore from which this side's data comes} */
  public Optional<PastRestore> restore() {
    return restores().max(Comparator.comparing(PastRestore::verified));
  }

  private Stream<PastRestore> restores() {
    return members.stream()
        .flatMap(one ->
            one.restores().stream().filter(past -> one.owner().map(past::mayHaveMade).orElse(true)))
        .filter(past -> clusterId().filter(id -> id.equals(past.record().clusterId())).isPresent())
        .filter(past -> past.record().revision() <= revision());
  }

  /** {@return the recorded restore by which this side has taken the other's place} */
  Optional<PastRestore> superseding(Side old) {
    if (isFoundedEmptyBeside(old) || Histories.areOtherClusters(identity(), old.identity())) {
      return Optional.empty();
    }
    return restores()
        .filter(
            past -> old.restores().allMatch(theirs -> theirs.verified().isBefore(past.verified())))
        .filter(past -> old.members().stream().allMatch(past::supersedes))
        .findFirst();
  }

  /**
   * {@return whether a member may have been dropped by force, with writes that this side lacks} It
   * does not know of its removal, and most voters in its list are gone without a successor. Only
   * their data could tell that from one removal after the other. Data from before a recorded
   * restore does not count.
   */
  public boolean mayHaveDropped(MemberHistory member) {
    List<EtcdMember> current =
        members.stream()
            .filter(MemberHistory::isCurrent)
            .flatMap(one -> one.members().stream())
            .toList();
    List<String> informed =
        members.stream()
            .filter(one -> !one.members().isEmpty() && !one.lists(member))
            .flatMap(one -> one.id().stream())
            .toList();
    List<EtcdMember> gone =
        member.members().stream()
            .filter(voter -> voter.votes() && !informed.contains(voter.id()))
            .filter(voter ->
                current.stream()
                    .allMatch(now ->
                        !now.id().equals(voter.id())
                            && Collections.disjoint(now.peerUrls(), voter.peerUrls())))
            .toList();
    return !current.isEmpty()
        && members.contains(member)
        && member.entry().filter(gone::contains).isPresent()
        && gone.size() >= new Quorum(member.voters().size()).needed()
        && restores()
            .noneMatch(
                past -> past.supersedes(member) || member.revision() <= past.record().revision());
  }

  /**
   * {@return why this side may be given up for the other without a person's word} A superseded side
   * that serves may not: somebody can have chosen it after the restore, and written to it since.
   */
  Optional<String> whyDispensableBeside(Side kept) {
    Optional<String> why = whyObsoleteBeside(kept);
    return why.isPresent() && (!serves() || isFoundedEmptyBeside(kept)) ? why : Optional.empty();
  }

  /** {@return why the other side has taken this one's place} */
  Optional<String> whyObsoleteBeside(Side kept) {
    return isFoundedEmptyBeside(kept)
        ? Optional.of("was founded empty")
        : kept.superseding(this)
            .map(past -> "was superseded by the restore of run " + past.record().run());
  }

  /** {@return the same for any other of these sides} */
  public Optional<String> whyObsoleteAmong(List<Side> sides) {
    return sides.stream()
        .filter(other -> !equals(other))
        .flatMap(other -> whyObsoleteBeside(other).stream())
        .findFirst();
  }

  /** {@return the facts by which a person tells sides apart} */
  public String describe() {
    List<String> parts = new ArrayList<>();
    if (serves()) {
      parts.add("serves");
    }
    if (isStopped()) {
      parts.add("stopped");
    }
    if (countMembers() > 0) {
      parts.add(
          describeSize(
              countMembers(),
              revision(),
              members.stream().mapToLong(MemberHistory::size).max().orElse(0)));
    }
    clusterId().ifPresent(id -> parts.add("id " + id));
    identity().ifPresent(cluster -> parts.add("kube-system " + cluster.uid()));
    return String.join(", ", parts);
  }

  /** {@return how much a side or a snapshot has} A size of 0 bytes is unknown. */
  static String describeSize(int members, long revision, long bytes) {
    String size = bytes < 1 << 20 ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
    return "%s, revision %s%s"
        .formatted(
            members == 1 ? "1 member" : members + " members",
            revision,
            bytes == 0 ? "" : ", a database of " + size);
  }

  /** {@return the sides in the order in which each screen has them: those that serve come first} */
  static List<Side> servingFirst(List<Side> sides) {
    return sides.stream()
        .sorted(Comparator.comparing((Side side) -> !side.serves()).thenComparing(Side::words))
        .toList();
  }

  /**
   * Shows the sides of a choice in a plan. Their figures grow while a person reads it, so they stay
   * out of its fingerprint.
   */
  static void show(List<Side> sides, Predicate<Side> kept, Plan.Builder plan) {
    plan.add(
        new Sides(
            servingFirst(sides).stream()
                .map(side -> side.tellFate(kept.test(side)))
                .collect(Collectors.joining(" "))));
  }

  private String tellFate(boolean kept) {
    String fate =
        "You %s the cluster on %s (%s).".formatted(kept ? "keep" : "give up", words(), describe());
    if (isBlank()) {
      return fate + " It has never had a write.";
    }
    return isBare()
        ? fate + " It was founded empty, and lacks the objects that the installer writes."
        : fate;
  }
}
