package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.etcd.EtcdMember;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The present members of a cluster: pure functions of the data on its present and former hosts. */
public record PresentMembers(List<MemberHistory> all) {

  /** {@return the newest list; empty if there is none, or the hosts have several histories} */
  public List<EtcdMember> listed() {
    return newest().map(MemberHistory::members).orElse(List.of());
  }

  /** {@return the members that were removed and fenced, and not by a restore or by force} */
  public List<String> retired() {
    return newest().stream()
        .flatMap(cluster ->
            all.stream()
                .filter(one ->
                    one.isFenced()
                        && !cluster.lists(one)
                        && !new Side(all).mayHaveDropped(one)
                        && one.clusterId().equals(cluster.clusterId())))
        .filter(one ->
            all.stream()
                .flatMap(any -> any.restores().stream())
                .noneMatch(restore -> restore.supersedes(one)))
        .map(MemberHistory::name)
        .toList();
  }

  private Optional<MemberHistory> newest() {
    return Histories.sides(all).size() > 1
        ? Optional.empty()
        : all.stream()
            .filter(one -> !one.isFenced() && one.entry().isPresent())
            .max(
                Comparator.comparing(MemberHistory::serves)
                    .thenComparing(one -> all.stream().noneMatch(other -> other.hasRemoved(one)))
                    .thenComparingLong(MemberHistory::revision)
                    .thenComparingInt(one -> one.removed().map(Set::size).orElse(0))
                    .thenComparingInt(one -> one.members().size()));
  }
}
