package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Whether the data on a host may be given up without a cluster that serves: pure functions of what
 * was seen. The diagnosis advises by them, and the plan refuses by them.
 *
 * @param snapshot one of the real cluster
 */
public record DiscardRules(List<MemberHistory> all, Optional<Snapshot> snapshot) {
  /** {@return whether a member's data has never had a write, or is of a cluster founded anew} */
  public boolean isEmpty(MemberHistory member) {
    return member.isBlank() || isFoundedAnew(Histories.sidesFrom(member, all).get(0));
  }

  /** {@return whether a cluster lacks the installer's objects, or is in the snapshot's place} */
  public boolean isFoundedAnew(Side cluster) {
    return cluster.isBare()
        || snapshot
            .filter(file -> differsFrom(file, cluster) && isInPlaceOf(file, cluster))
            .isPresent();
  }

  /** {@return whether a member's data is of another history, or has the id of one that stays} */
  public boolean isRivalOf(MemberHistory kept, MemberHistory member, List<MemberHistory> staying) {
    return Histories.sidesFrom(kept, all).get(0).members().stream()
            .anyMatch(other -> Histories.areApart(other, member, all))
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
        .anyMatch(
            own ->
                file.members().stream()
                    .anyMatch(saved -> !Collections.disjoint(saved.peerUrls(), own.peerUrls())));
  }
}
