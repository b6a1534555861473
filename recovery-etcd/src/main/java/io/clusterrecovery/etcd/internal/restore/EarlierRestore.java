package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.Setting;
import java.util.List;
import java.util.Optional;

/**
 * A restore that has done already what is wanted, by its record on the host and the cluster that is
 * there.
 *
 * @param record what it has left
 * @param seen the cluster now
 * @param member the restored member in it
 */
record EarlierRestore(RestoreRecord record, QuorumObservation seen, EtcdMember member) {

  /** In the journal: the run whose restore this run has taken for its own. */
  private static final String ADOPTED = "restoredByRun";

  /** {@return the one of those recorded on the host that the cluster is of: a pure function} */
  static Optional<EarlierRestore> among(
      List<RestoreRecord> records,
      String memberName,
      RestoreSource source,
      QuorumObservation seen,
      RunId run) {
    Optional<MemberEvidence> member = seen.named(memberName);
    if (seen.status().isEmpty() || member.isEmpty()) {
      return Optional.empty();
    }
    String living = seen.status().get().clusterId();
    return records.stream()
        .filter(r -> r.describes(memberName, source.id()) && r.clusterId().equals(living))
        .filter(r -> !isOvertaken(r, records, seen.status().get().revision()))
        .filter(r -> reads(member.get()) || isBeingGrown(r, seen, run))
        .map(r -> new EarlierRestore(r, seen, member.get().member()))
        .findFirst();
  }

  /**
   * A later restore keeps the cluster's id. It has left a record here, or has raised the revisions
   * on another host.
   */
  private static boolean isOvertaken(RestoreRecord record, List<RestoreRecord> all, long revision) {
    return RestoreRecord.isLeap(record.revision(), revision)
        || all.stream()
            .anyMatch(later ->
                later.clusterId().equals(record.clusterId())
                    && later.revision() > record.revision());
  }

  /** {@return the records that may be of this run's outage} */
  static List<RestoreRecord> ofThisOutage(
      List<RestoreRecord> records, QuorumObservation seen, RunContext run) {
    return records.stream().filter(r -> isOfRun(r, run) || !countsOnLostMember(seen)).toList();
  }

  /** The run's own growth may have added new masters with the names of the lost ones. */
  private static boolean isOfRun(RestoreRecord record, RunContext run) {
    return record.run().equals(run.runId().value())
        || run.remembered(ADOPTED).filter(record.run()::equals).isPresent();
  }

  /**
   * Later steps take the records, targets and nodes of lost masters away. A restore drops the lost
   * members, so if one of them votes, the record is of an earlier outage.
   */
  private static boolean countsOnLostMember(QuorumObservation seen) {
    return seen.members().stream()
        .anyMatch(m -> m.standing() == MemberEvidence.Standing.VOUCHED_LOST && m.member().votes());
  }

  /** A cluster that was restored before and has lost quorum since is one to be restored. */
  private static boolean reads(MemberEvidence member) {
    return member.client() == ClientAnswer.READ_SUCCEEDED;
  }

  /** Between the add of a second voter and its start nobody has lost anything. */
  private static boolean isBeingGrown(RestoreRecord record, QuorumObservation seen, RunId run) {
    return record.run().equals(run.value())
        && seen.members().stream()
            .map(MemberEvidence::member)
            .anyMatch(added -> added.votes() && !added.started());
  }

  void describe(Plan.Builder plan) {
    plan.fact("already restored", "by run " + record.run() + " at " + record.verifiedAt());
    if (!serves()) {
      plan.note(
          "The cluster does not answer yet: this run has added a second voter, and its etcd has not started. %s."
              .formatted(Setting.EXPANDER_STARTS_IT));
    }
  }

  /** Reads it back, unless it cannot be read yet. */
  RestoreResult result(RestoreSettings settings, RunContext run) {
    if (!isOfRun(record, run)) {
      run.once(ADOPTED, record::run);
    }
    return serves()
        ? RestoreVerification.readBack(settings, record, run)
        : RestoreVerification.result(settings, record, seen.status().orElseThrow(), member, run);
  }

  private boolean serves() {
    return seen.named(member.name()).filter(EarlierRestore::reads).isPresent();
  }
}
