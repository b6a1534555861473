package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.View;
import io.clusterrecovery.etcd.internal.members.Quorum;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds hosts whose data has different histories: pure functions of what was seen. */
final class Sides {
  private Sides() {}

  /**
   * {@return the hosts with data, by cluster} A host that a run has fenced has been decided on, and
   * belongs to none. Nor does one that has started without data and has never had a write: it has
   * nothing to lose.
   */
  static List<List<MemberLook>> byCluster(List<MemberLook> looks) {
    List<List<MemberLook>> sides = new ArrayList<>();
    looks.stream()
        .filter(look -> look.view().isPresent() && look.run() != MemberLook.Run.FENCED)
        .filter(look -> !isBlank(look) || looks.stream().allMatch(other -> other.revision() <= 1))
        .forEach(
            look ->
                sides.stream()
                    .filter(side -> side.stream().noneMatch(other -> areApart(look, other, looks)))
                    .findFirst()
                    .ifPresentOrElse(
                        side -> side.add(look), () -> sides.add(new ArrayList<>(List.of(look)))));
    return sides;
  }

  private static boolean isBlank(MemberLook look) {
    return look.data() == MemberHealth.Data.SOUND && !look.quorum() && look.revision() <= 1;
  }

  /**
   * The cluster's id does not always tell: {@code --force-new-cluster} keeps it, and a member that
   * founds a cluster again with the same settings gets the same one.
   */
  static boolean areApart(MemberLook one, MemberLook other, List<MemberLook> all) {
    return differ(one, other, view -> view.owner().map(WalHead::clusterId))
        || differ(one, other, View::identity)
        || hasLeft(one, other)
        || hasLeft(other, one)
        || hasDropped(one, other, all)
        || hasDropped(other, one, all);
  }

  /** A member that was merely removed has no quorum, and no more than the cluster that it left. */
  private static boolean hasLeft(MemberLook cluster, MemberLook other) {
    return !cluster.members().isEmpty()
        && !cluster.lists(other)
        && cluster.quorum()
        && (other.quorum() || other.revision() > cluster.revision());
  }

  /**
   * A majority cannot be removed without learning of it: each removal needs the vote of one of
   * them. So hosts that still see themselves as a majority were dropped by force, and may have
   * later writes.
   */
  private static boolean hasDropped(MemberLook cluster, MemberLook other, List<MemberLook> all) {
    boolean unlisted = cluster.quorum() ? !cluster.lists(other) : cluster.hasRemoved(other);
    if (!unlisted || !other.lists(cluster) || other.hasRemoved(other)) {
      return false;
    }
    long with =
        all.stream()
            .filter(look -> look.run() != MemberLook.Run.FENCED && !cluster.lists(look))
            .filter(look -> look.lists(other) && look.isVoterOf(other))
            .count();
    return with
        >= new Quorum((int) other.members().stream().filter(EtcdMember::votes).count()).needed();
  }

  private static boolean differ(
      MemberLook one, MemberLook other, Function<View, Optional<String>> value) {
    return Stream.of(one, other)
            .flatMap(look -> look.view().flatMap(value).stream())
            .distinct()
            .count()
        > 1;
  }

  /**
   * {@return the members of one cluster, by their content} Without hashes, etcd's alarm CORRUPT
   * tells which members differ from the leader.
   */
  static List<List<MemberLook>> byContent(List<MemberLook> looks) {
    List<MemberLook> serving = looks.stream().filter(MemberLook::quorum).toList();
    List<EtcdClient.KeyHash> hashes =
        serving.stream().flatMap(look -> look.view().flatMap(View::hash).stream()).toList();
    boolean comparable =
        hashes.size() == serving.size()
            && hashes.stream().map(EtcdClient.KeyHash::compacted).distinct().count() == 1;
    if (comparable && hashes.stream().distinct().count() > 1) {
      return grouped(serving, look -> look.view().flatMap(View::hash));
    }
    List<String> corrupt = corrupt(looks);
    return grouped(
        looks.stream().filter(look -> look.quorum() || isIn(corrupt, look)).toList(),
        look -> isIn(corrupt, look));
  }

  /** {@return the alarms CORRUPT that the serving members list} */
  static List<String> corrupt(List<MemberLook> looks) {
    return looks.stream()
        .filter(MemberLook::quorum)
        .flatMap(look -> look.view().stream())
        .flatMap(view -> view.alarms().stream())
        .filter(alarm -> alarm.startsWith("CORRUPT"))
        .distinct()
        .toList();
  }

  private static boolean isIn(List<String> alarms, MemberLook look) {
    return look.id()
        .filter(id -> alarms.stream().anyMatch(alarm -> alarm.endsWith(" " + id)))
        .isPresent();
  }

  private static List<List<MemberLook>> grouped(
      List<MemberLook> looks, Function<MemberLook, Object> key) {
    return List.copyOf(
        looks.stream()
            .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
            .values());
  }
}
