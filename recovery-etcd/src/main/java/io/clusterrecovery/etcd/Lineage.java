package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.PresentMembers;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The origin of one member's data, as {@link HistoryCheck#findLineages} reads it. Immutable. */
public final class Lineage {

  private final MemberHistory data;
  private final Optional<Set<String>> removed;

  Lineage(MemberHistory data, Optional<Set<String>> removed) {
    this.data = data;
    this.removed = removed;
  }

  /**
   * {@return the newest member list among these} It is empty if they have several histories.
   *
   * @param retired takes the name of each one that was removed and fenced while the cluster served
   */
  public static List<EtcdMember> findMembers(List<Lineage> all, Consumer<String> retired) {
    PresentMembers present = new PresentMembers(all.stream().map(one -> one.data).toList());
    present.retired().forEach(retired);
    return present.listed();
  }

  /** {@return etcd's id of the cluster; empty if the log does not tell it} */
  public Optional<String> clusterId() {
    return data.owner().map(WalHead::clusterId);
  }

  /** {@return the UID of the namespace {@code kube-system}, if the data shows one} */
  public Optional<String> uid() {
    return data.identity().map(ClusterIdentity::uid);
  }

  /** {@return the ids of the removed members; empty if the database was not read} */
  public Optional<Set<String>> removed() {
    return removed;
  }

  /** {@return the ids of the members whose cluster a restore on this host has replaced} */
  public Set<String> superseded() {
    return restores()
        .flatMap(restore -> restore.superseded().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** {@return whether a record on the host or a bumped revision shows a restore} */
  public boolean isRestored() {
    return restores().findAny().isPresent() || data.revision() >= RestoreRecord.BUMP;
  }

  /** {@return whether a run has fenced the member} */
  public boolean isFenced() {
    return data.isFenced();
  }

  /** A host that was handed on keeps the records of its earlier cluster. */
  private Stream<PastRestore> restores() {
    boolean ofThisData =
        data.restores().stream()
            .anyMatch(one -> clusterId().stream().allMatch(one.record().clusterId()::equals));
    return ofThisData ? data.restores().stream() : Stream.empty();
  }

  @Override
  public String toString() {
    return Printable.line("lineage of " + data.name());
  }
}
