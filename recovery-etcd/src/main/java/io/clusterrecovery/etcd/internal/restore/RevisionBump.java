package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;

/**
 * Computes how far a restore bumps the revision, so that no watcher sees it go backwards.
 *
 * <p>The dead leader's last revision is unknown, so the bump adds a billion to the highest revision
 * that was seen, as etcd's own documentation proposes for a restore. The raft index says nothing of
 * revisions: it starts again with each restore.
 *
 * @param snapshot the snapshot's own revision
 * @param highest the highest revision seen anywhere
 */
record RevisionBump(long snapshot, long highest) {

  /**
   * {@return the raise for what was seen}
   *
   * @param members the highest revision that a member reports or the survivor's data has, 0 if none
   * @param caller the last resource version that the caller knows of, 0 if none
   */
  static RevisionBump of(Snapshot snapshot, long members, long caller) {
    long own = snapshot.contents().revision();
    return new RevisionBump(own, Math.max(own, Math.max(members, caller)));
  }

  /** {@return what is added to the snapshot's revision} */
  long bump() {
    return highest - snapshot + RestoreRecord.BUMP;
  }

  /** A note: a survivor that starts anew may still be applying its log. */
  void describe(String source, Plan.Builder plan) {
    plan.note(
        "%s has revision %s, and the highest revision seen is %s. If the restore tool can raise revisions, the restored etcd starts at revision %s."
            .formatted(source, snapshot, highest, snapshot + bump()));
  }
}
