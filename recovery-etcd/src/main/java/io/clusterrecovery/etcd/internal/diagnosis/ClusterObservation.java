package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.ranking.ForeignBackup;
import io.clusterrecovery.etcd.internal.status.EtcdOperator;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * All that a diagnosis goes by.
 *
 * @param causes those that belong to no member, such as on a host with only an API server
 * @param off the hosts that the caller vouches are off
 * @param renewable whether the SDK can renew the certificates
 * @param operator the operator that adds members, if the platform has one
 * @param backup the newest backup, unless a recorded restore has come after it
 * @param overdue the hosts whose etcd has run for longer than a start takes
 * @param verdicts those on the links of all hosts
 * @param logs the ends of the hosts' logs; they are read only for a choice among sound members
 * @param spare the databases beside the members' own
 */
public record ClusterObservation(
    List<MemberObservation> members,
    List<Cause> causes,
    Set<String> off,
    Optional<Snapshot> snapshot,
    boolean renewable,
    Optional<EtcdOperator> operator,
    BackupPosition backup,
    RunLocks locks,
    RunLeftovers leftovers,
    Set<String> overdue,
    List<Verdict> verdicts,
    Map<String, LogPosition> logs,
    List<SpareData> spare) {
  /** A look without leftovers, before the chain of proof has been walked. */
  public ClusterObservation(
      List<MemberObservation> members,
      List<Cause> causes,
      Set<String> off,
      Optional<Snapshot> snapshot,
      boolean renewable,
      Optional<EtcdOperator> operator,
      BackupPosition backup,
      RunLocks locks) {
    this(
        members,
        causes,
        off,
        snapshot,
        renewable,
        operator,
        backup,
        locks,
        RunLeftovers.NONE,
        Set.of(),
        List.of(),
        Map.of(),
        List.of());
  }

  /** A look at a cluster without a backup or a lock. */
  public ClusterObservation(
      List<MemberObservation> members,
      List<Cause> causes,
      Set<String> off,
      Optional<Snapshot> snapshot,
      boolean renewable,
      Optional<EtcdOperator> operator) {
    this(members, causes, off, snapshot, renewable, operator, BackupPosition.NONE, RunLocks.NONE);
  }

  /** {@return this look with the newest backup} One from before a restore is of the old history. */
  public ClusterObservation withBackup(
      ToLongFunction<Instant> revisionSince,
      Supplier<Map<String, String>> listed,
      Optional<ForeignBackup> foreign) {
    Instant restored =
        MemberRoster.of(members).histories().stream()
            // Each by itself: a fenced member still has the old cluster's id.
            .flatMap(member -> new Side(List.of(member)).restore().stream())
            .map(PastRestore::verified)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    return new ClusterObservation(
        members,
        causes,
        off,
        snapshot,
        renewable,
        operator,
        new BackupPosition(revisionSince.applyAsLong(restored), listed.get(), foreign),
        locks,
        leftovers,
        overdue,
        verdicts,
        logs,
        spare);
  }

  ClusterObservation with(List<MemberObservation> newMembers, List<Cause> newCauses) {
    return new ClusterObservation(
        newMembers,
        newCauses,
        off,
        snapshot,
        renewable,
        operator,
        backup,
        locks,
        leftovers,
        overdue,
        verdicts,
        logs,
        spare);
  }

  ClusterObservation withOverdue(Set<String> hosts) {
    return new ClusterObservation(
        members, causes, off, snapshot, renewable, operator, backup, locks, leftovers, hosts,
        verdicts, logs, spare);
  }

  ClusterObservation withVerdicts(List<Verdict> walked) {
    return new ClusterObservation(
        members, causes, off, snapshot, renewable, operator, backup, locks, leftovers, overdue,
        walked, logs, spare);
  }

  ClusterObservation withLogs(Map<String, LogPosition> read) {
    return new ClusterObservation(
        members, causes, off, snapshot, renewable, operator, backup, locks, leftovers, overdue,
        verdicts, read, spare);
  }

  /** {@return the verdict that a cause was made of, if it is a link's} */
  Optional<Verdict> verdictOf(Cause cause) {
    return verdicts.stream()
        .filter(one ->
            one.link().host().equals(cause.host()) && one.evidence().equals(cause.evidence()))
        .findFirst();
  }

  /** {@return the UID of {@code kube-system} in a snapshot} */
  static Optional<String> identity(Snapshot snapshot) {
    return snapshot.contents().kubernetes().identity().map(ClusterIdentity::uid);
  }
}
