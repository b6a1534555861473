package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.ranking.ForeignBackup;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The place of the newest backup in a history, as far as its store tells without a key.
 *
 * <p>The cluster's newest backup is ranked with the hosts' data only if both have one history, by
 * the members' ids in its signature file. One of another history with a higher revision ranks last
 * and needs a person's choice: it stems from a restore that was rolled back, or has lost its hosts.
 * An older backup without these ids counts as another history only if a recorded restore or a
 * revision bump lies between.
 *
 * @param members the names of its members, by their ids; empty if its release did not record them
 * @param foreign the backup that stands in for it, if the store has none of this history
 */
public record BackupPosition(
    long revision, Map<String, String> members, Optional<ForeignBackup> foreign) {
  static final BackupPosition NONE = new BackupPosition(0, Map.of(), Optional.empty());

  Advice warnIn(Advice restore) {
    return foreign.map(backup -> backup.warnIn(restore)).orElse(restore);
  }

  List<String> ids() {
    return List.copyOf(members.keySet());
  }

  /** {@return whether it has the member of a host, for all that is known} */
  boolean mayList(MemberObservation look) {
    return members.isEmpty() || members.containsValue(look.member());
  }

  boolean exists() {
    return revision > 0;
  }

  /** {@return whether its revision can be compared with a member's} */
  boolean sharesHistoryWith(MemberHistory member) {
    return members.isEmpty()
        ? hasNoBumpAfter(member.revision())
        : Histories.shares(member, ids(), revision, Optional.empty());
  }

  /** {@return the same for a snapshot} */
  boolean sharesHistoryWith(Snapshot snapshot) {
    return members.isEmpty()
        ? hasNoBumpAfter(snapshot.contents().revision())
        : Histories.idsOf(snapshot).stream().anyMatch(members::containsKey);
  }

  /** The other data may have had more writes since the bump than the backup. */
  private boolean hasNoBumpAfter(long other) {
    return revision - other < RestoreRecord.BUMP / 2;
  }
}
