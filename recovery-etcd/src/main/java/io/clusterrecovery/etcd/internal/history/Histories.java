package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one rule for which members share a history: pure functions of what was seen.
 *
 * <p>The cluster's id is not enough. Most restores keep it, and a member that founds a cluster
 * again with the same settings gets the same id ({@code genID} in etcd's
 * server/etcdserver/api/membership/cluster.go).
 */
public final class Histories {
  private Histories() {}

  /**
   * {@return the sides between which somebody has to decide} Data without a write is left out,
   * unless it serves. So is data that a run has fenced, unless only empty clusters are left.
   */
  public static List<Side> sides(List<MemberHistory> all) {
    return grouped(undecided(all), all);
  }

  /** {@return the same sides; the first one has this member, whatever its state} */
  static List<Side> sidesFrom(MemberHistory first, List<MemberHistory> others) {
    List<MemberHistory> all = Stream.concat(Stream.of(first), others.stream()).distinct().toList();
    return grouped(
        Stream.concat(Stream.of(first), undecided(all).stream()).distinct().toList(), all);
  }

  /** {@return the sides of all data, blank and fenced data included} */
  public static List<Side> allSides(List<MemberHistory> all) {
    return grouped(all, all);
  }

  /**
   * {@return the members whose data can be the source of a restore} That is all data with writes,
   * unless it is fenced and of another history than the rest.
   */
  public static List<MemberHistory> sources(List<MemberHistory> all) {
    List<MemberHistory> open = undecided(all);
    return all.stream()
        .filter(one -> !one.isBlank())
        .filter(one ->
            open.contains(one)
                || open.stream().noneMatch(other -> !other.isBlank() && areApart(one, other, all)))
        .toList();
  }

  private static List<MemberHistory> undecided(List<MemberHistory> all) {
    boolean written = all.stream().anyMatch(one -> one.revision() > 1);
    List<MemberHistory> counted =
        all.stream().filter(one -> !written || !one.isBlank() || one.serves()).toList();
    List<Side> free = grouped(counted.stream().filter(one -> !one.isFenced()).toList(), all);
    return counted.stream()
        .filter(one ->
            !one.isFenced()
                || (!free.isEmpty()
                    && free.stream()
                        .allMatch(side -> side.isFoundedEmptyBeside(new Side(List.of(one))))))
        .toList();
  }

  private static List<Side> grouped(List<MemberHistory> members, List<MemberHistory> all) {
    List<List<MemberHistory>> sides = new ArrayList<>();
    // Data without a member list fits many sides, so it comes last, and joins the one that lists
    // it.
    for (MemberHistory one :
        members.stream().sorted(Comparator.comparing(data -> data.members().isEmpty())).toList()) {
      sides.stream()
          .filter(side -> side.stream().noneMatch(other -> areApart(one, other, all)))
          .max(Comparator.comparing(side -> side.stream().anyMatch(other -> other.lists(one))))
          .ifPresentOrElse(side -> side.add(one), () -> sides.add(new ArrayList<>(List.of(one))));
    }
    return sides.stream()
        .map(side -> side.stream().sorted(Comparator.comparingInt(members::indexOf)).toList())
        .sorted(Comparator.comparingInt(side -> members.indexOf(side.get(0))))
        .map(Side::new)
        .toList();
  }

  /** {@return whether the facts prove that two members have different histories} */
  public static boolean areApart(MemberHistory one, MemberHistory other, List<MemberHistory> all) {
    return differ(one.clusterId(), other.clusterId())
        || areOtherClusters(one.identity(), other.identity())
        || areCopies(one, other)
        || areBranches(one, other)
        || one.wasRestoredOver(other)
        || other.wasRestoredOver(one)
        || excludes(one, other, all)
        || excludes(other, one, all);
  }

  /** {@return whether a member is apart from a side} Data from before a split fits both sides. */
  public static boolean isApartFrom(Side side, MemberHistory member, List<MemberHistory> all) {
    return side.members().stream().anyMatch(one -> areApart(one, member, all));
  }

  /**
   * {@return whether a snapshot is of a member's history, so that their revisions can be compared}
   * A restore gives all members new ids, or removes all but one.
   */
  public static boolean shares(MemberHistory member, Snapshot snapshot) {
    return shares(
        member,
        idsOf(snapshot),
        snapshot.contents().revision(),
        snapshot.contents().kubernetes().identity().map(ClusterIdentity::uid));
  }

  /** {@return the same for saved data with these members' ids, this revision and this UID} */
  public static boolean shares(
      MemberHistory member, List<String> ids, long revision, Optional<String> uid) {
    Optional<String> own = member.identity().map(ClusterIdentity::uid);
    if (differ(own, uid)) {
      return false;
    }
    boolean related = member.members().stream().map(EtcdMember::id).anyMatch(ids::contains);
    return revision > member.revision()
        ? related
            && !wasForcedAndUndone(member, ids, revision)
            && ids.stream().noneMatch(member::hasRemoved)
        : related
            || ids.stream().anyMatch(member::hasRemoved)
            || (uid.isPresent() && uid.equals(own));
  }

  /**
   * {@return whether saved data has this member alone, at a revision that the member has not
   * reached among its peers} The rollback of a forced cluster leaves that.
   */
  public static boolean wasForcedAndUndone(MemberHistory member, List<String> ids, long revision) {
    return revision > member.revision()
        && member.voters().size() > 1
        && member.id().map(List::of).equals(Optional.of(ids));
  }

  /**
   * {@return the members that may have writes which saved data lacks, although it is not behind} It
   * has neither them nor most of their voters, as after a forced cluster. One removal after the
   * other leaves the same list, so the data still counts as their history.
   */
  public static List<String> perhapsDropped(
      List<MemberHistory> all, List<String> ids, long revision) {
    return all.stream()
        .filter(one -> !one.isBlank() && !one.isFenced() && mayHaveDropped(one, ids, revision))
        .map(MemberHistory::name)
        .toList();
  }

  private static boolean mayHaveDropped(MemberHistory member, List<String> ids, long revision) {
    List<String> gone = member.voters().stream().filter(id -> !ids.contains(id)).toList();
    return gone.size() < member.voters().size()
        && revision >= member.revision()
        && member.id().filter(gone::contains).isPresent()
        && gone.size() >= new Quorum(member.voters().size()).needed();
  }

  /** Several Kubernetes clusters can share an etcd, each below a prefix of its own. */
  public static boolean areOtherClusters(
      Optional<ClusterIdentity> one, Optional<ClusterIdentity> other) {
    return differ(one, other)
        && !differ(one.map(ClusterIdentity::prefix), other.map(ClusterIdentity::prefix));
  }

  /**
   * Two copies of one member's data that each have quorum take different writes. A restore of one
   * snapshot on several hosts makes them, and so does a cloned disk. An endpoint has no machine,
   * but one etcd gives the same client URLs on each way to it.
   */
  private static boolean areCopies(MemberHistory one, MemberHistory other) {
    boolean twoServers =
        one.serves()
            && other.serves()
            && differ(
                one.entry().map(EtcdMember::clientUrls), other.entry().map(EtcdMember::clientUrls));
    return one.hasIdsOf(other)
        && one.isCurrent()
        && other.isCurrent()
        && (twoServers || differ(one.machine(), other.machine()));
  }

  /**
   * A database keeps the id of each member that its cluster has ever had. So of two states of one
   * history, the later one knows all members of the earlier one. Two restores of one cluster have
   * its id, and each has a member that the other has never had.
   */
  private static boolean areBranches(MemberHistory one, MemberHistory other) {
    return !one.isBlank() && !other.isBlank() && one.neverHadAll(other) && other.neverHadAll(one);
  }

  private static <T> boolean differ(Optional<T> one, Optional<T> other) {
    return one.isPresent() && other.isPresent() && !one.equals(other);
  }

  private static boolean excludes(
      MemberHistory cluster, MemberHistory other, List<MemberHistory> all) {
    boolean ahead = other.revision() > cluster.revision();
    if (cluster.members().isEmpty() || other.id().isEmpty()) {
      return false;
    }
    if (cluster.lists(other)) {
      // A majority that starts again without data gets the old ids, and lacks the old writes.
      return ahead && cluster.serves() && other.isStopped();
    }
    if (!cluster.isCurrent() && !cluster.hasRemoved(other)) {
      // The other member may have joined later.
      return false;
    }
    if (cluster.removed().isPresent() && !cluster.hasRemoved(other)) {
      // The database keeps the id of each member that the cluster has ever had.
      return !other.isBlank() && !other.members().isEmpty();
    }
    // A member that was merely removed has no quorum, and no more than the cluster that it left.
    return other.hasRemoved(other)
        ? ahead && cluster.isCurrent()
        : other.isCurrent() || ahead || isOfDroppedMajority(cluster, other, all);
  }

  /**
   * A majority cannot be removed without learning of it: each removal needs the vote of one of
   * them. So hosts that still see themselves as a majority were dropped by force, and may have
   * later writes.
   */
  private static boolean isOfDroppedMajority(
      MemberHistory cluster, MemberHistory other, List<MemberHistory> all) {
    long with =
        all.stream()
            .filter(one -> !one.isFenced() && !cluster.lists(one) && one.lists(other))
            .flatMap(one -> one.id().stream())
            .filter(other.voters()::contains)
            .distinct()
            .count();
    return other.lists(cluster) && with >= new Quorum(other.voters().size()).needed();
  }

  /** {@return the ids of a snapshot's members} */
  public static List<String> idsOf(Snapshot snapshot) {
    return snapshot.members().stream().map(EtcdMember::id).toList();
  }
}
