package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Caution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Whether the data on a host may be given up without a cluster that serves: pure functions of what
 * was seen. The diagnosis advises by them, and the plan refuses by them.
 *
 * <p>With a side to keep, the data must be of another history, or have another host's member id,
 * and the hosts end fenced. Without one, it must have been created empty; or be of another cluster
 * than the snapshot, at a peer URL that the snapshot lists, while its etcd is stopped or runs
 * without its disk. Without Kubernetes, stopped data does not show whose it is.
 *
 * @param snapshot one of the real cluster
 */
public record DiscardRules(List<MemberHistory> all, Optional<Snapshot> snapshot) {
  /**
   * {@return whether a member's data may be given up while no other side is kept} A snapshot shows
   * only that a cluster is another one, and it may be the wrong file. So it is not enough while
   * that cluster runs.
   *
   * @param offItsDisk whether the host shows that etcd runs on other files than those of its disk
   */
  public boolean mayDiscard(MemberHistory member, BooleanSupplier offItsDisk) {
    Side side = sideOf(member);
    return member.isBlank()
        || side.isBare()
        || (isFoundedAnew(side) && (side.isStopped() || offItsDisk.getAsBoolean()));
  }

  /** {@return whether a member's data has never had a write, or seems of a cluster founded anew} */
  public boolean seemsEmpty(MemberHistory member) {
    return mayDiscard(member, () -> true);
  }

  /**
   * {@return why a member's data may not be given up, if only its running cluster prevents that}
   */
  public Optional<Refusal> refuseInUse(MemberHistory member) {
    Side side = sideOf(member);
    return seemsEmpty(member)
        ? Optional.of(
            new Refusal(
                Code.TWO_CLUSTERS,
                "The cluster on %s runs, and is not empty (%s). It only differs from the snapshot (%s), which may be the wrong file."
                    .formatted(side.words(), side.describe(), describe(snapshot.orElseThrow())),
                "Look with kubectl or etcdctl whether your objects are there. "
                    + wayToSnapshot(side)))
        : Optional.empty();
  }

  /**
   * {@return how a person replaces a running cluster by the snapshot} A rewind takes no snapshot of
   * another Kubernetes cluster.
   */
  public static String wayToSnapshot(Side cluster) {
    return cluster.identity().isPresent()
        ? "Only if they are not, stop etcd on %s yourself, and diagnose again with the snapshot."
            .formatted(cluster.words())
        : "Only if they are not, go back to the snapshot with 'recover rewind'.";
  }

  /** Shows these members' clusters in a plan, beside all other data that could take their place. */
  public void show(List<String> discarded, Plan.Builder plan) {
    List<MemberHistory> staying =
        all.stream().filter(one -> !discarded.contains(one.name())).toList();
    List<Side> kept = Histories.allSides(staying);
    List<Side> sides = new ArrayList<>(kept);
    sides.addAll(Histories.allSides(all.stream().filter(one -> !staying.contains(one)).toList()));
    Side.show(sides, kept::contains, plan);
    snapshot.ifPresent(
        file -> plan.add(new Caution("The snapshot has %s.".formatted(describe(file)))));
  }

  /** {@return the facts by which a person tells a snapshot from a {@link Side}} */
  public static String describe(Snapshot file) {
    return Side.describeSize(file.members().size(), file.contents().revision(), file.size())
        + file.contents().kubernetes().identity().map(id -> ", kube-system " + id.uid()).orElse("");
  }

  private Side sideOf(MemberHistory member) {
    return Histories.sidesFrom(member, all).get(0);
  }

  /**
   * {@return whether a cluster lacks the installer's objects, or is in the snapshot's place} One
   * without a write lacks the snapshot's data at any address.
   */
  public boolean isFoundedAnew(Side cluster) {
    return cluster.isBare()
        || snapshot
            .filter(file ->
                differsFrom(file, cluster) && (cluster.isBlank() || isInPlaceOf(file, cluster)))
            .isPresent();
  }

  /** {@return whether a member's data is of another history, or has the id of one that stays} */
  public boolean isRivalOf(MemberHistory kept, MemberHistory member, List<MemberHistory> staying) {
    return Histories.isApartFrom(sideOf(kept), member, all)
        || (!member.serves() && staying.stream().anyMatch(member::hasIdsOf));
  }

  private static boolean differsFrom(Snapshot file, Side cluster) {
    Optional<String> saved = file.contents().kubernetes().identity().map(ClusterIdentity::uid);
    return cluster.identity().isPresent()
        ? saved.isPresent() && !saved.equals(cluster.identity().map(ClusterIdentity::uid))
        : cluster.serves()
            && cluster.seemsFoundedAlone()
            && file.contents().revision() > cluster.revision();
  }

  private static boolean isInPlaceOf(Snapshot file, Side cluster) {
    return cluster.members().stream()
        .flatMap(one -> one.entry().stream())
        .anyMatch(own ->
            file.members().stream()
                .anyMatch(saved -> !Collections.disjoint(saved.peerUrls(), own.peerUrls())));
  }
}
