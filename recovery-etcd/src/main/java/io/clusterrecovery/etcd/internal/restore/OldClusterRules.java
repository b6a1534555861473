package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which cluster a restore from a snapshot or a copy of the database replaces: pure functions of
 * what was seen. A restored cluster that keeps that one's id stops its members when they return.
 *
 * <p>A snapshot or a copy gets a new cluster id in these cases:
 *
 * <ul>
 *   <li>The survivor no longer shows the old id, as on an empty host. A snapshot does not hold it.
 *   <li>Neither the UID of {@code kube-system} nor a member's id shows that the snapshot is of the
 *       survivor's cluster.
 *   <li>No etcd can try the result on the host.
 *   <li>It is a rewind, which stops the members itself. After an earlier restore, or with a former
 *       member, a rewind keeps the id, so that those members stay out.
 * </ul>
 *
 * @param owner the ids that the survivor's etcd or its log shows
 * @param known the ids of the members that the survivor lists or has removed, also by a restore
 * @param kubernetes the cluster in the survivor's data
 */
record OldClusterRules(
    Optional<WalHead> owner, Set<String> known, Optional<ClusterIdentity> kubernetes) {
  static final String NO_ID = "the SDK has not found the old cluster's id on this host";

  private static final String KEY = "oldCluster";

  static OldClusterRules of(RestoreObservation found) {
    Optional<WalHead> owner = found.data().findOwner(found.seen());
    Set<String> known = new TreeSet<>();
    owner.ifPresent(own -> known.add(own.memberId()));
    if (found.seen().source() == QuorumObservation.Source.ETCD) {
      found.seen().listed().forEach(member -> known.add(member.id()));
    }
    if (found.own() instanceof SurvivorData.Read read) {
      known.addAll(read.data().stored().ids());
      known.addAll(read.data().stored().removed());
    }
    // A snapshot from before an earlier restore has only members that this restore has dropped.
    known.addAll(found.proof().idsDroppedEarlier());
    // Another host can have a member that joined while the survivor was down.
    found.data().checks().values().stream()
        .flatMap(check -> check.owner().stream())
        .filter(other -> owner.map(WalHead::clusterId).equals(Optional.of(other.clusterId())))
        .forEach(other -> known.add(other.memberId()));
    return new OldClusterRules(owner, known, found.own().identity());
  }

  /**
   * {@return why the restored cluster needs an id of its own, as a clause} Other data must not pass
   * for the survivor's cluster.
   */
  Optional<String> whyNewId(RestoreSource source) {
    if (owner.isEmpty()) {
      return Optional.of(NO_ID);
    }
    return source instanceof RestoreSource.FromSnapshot from && !isOfThisCluster(from.snapshot())
        ? Optional.of("nothing shows that the snapshot is of the cluster whose id this host has")
        : Optional.empty();
  }

  private boolean isOfThisCluster(Snapshot snapshot) {
    Optional<ClusterIdentity> saved = snapshot.contents().kubernetes().identity();
    return (kubernetes.isPresent() && saved.isPresent())
        ? kubernetes.equals(saved)
        : Histories.idsOf(snapshot).stream().anyMatch(known::contains);
  }

  /** {@return the cluster, with the source's members, unless the restored one needs a new id} */
  Optional<OldCluster> find(RestoreSource source) {
    Set<String> members = new TreeSet<>(known);
    source.members().forEach(member -> members.add(member.id()));
    return owner
        .filter(any -> whyNewId(source).isEmpty())
        .map(own -> new OldCluster(own.clusterId(), List.copyOf(members)));
  }

  /** {@return the same, or what an earlier attempt has found before it moved the data aside} */
  Optional<OldCluster> findOrRecall(RestoreSource source, RunContext run) {
    Optional<OldCluster> now = find(source);
    now.ifPresent(old -> run.once(KEY, () -> old.id() + " " + String.join(" ", old.memberIds())));
    return now.or(() ->
        run.remembered(KEY)
            .map(text -> List.of(text.split(" ", -1)))
            .map(words -> new OldCluster(words.get(0), words.subList(1, words.size()))));
  }

  /** Warns of a restore without that guard, unless too few other members are left for a quorum. */
  static void warn(String why, QuorumObservation seen, Plan.Builder plan) {
    long others =
        seen.members().stream()
            .filter(m -> m.member().votes() && m.standing() != MemberEvidence.Standing.SURVIVOR)
            .count();
    if (others > 1) {
      plan.warn("Old members that return can serve a second cluster, because %s.".formatted(why));
    }
  }
}
