package io.clusterrecovery.backup.internal.extract;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.internal.shared.Setting;
import java.util.Optional;

/** Warns of two compared snapshots that seem swapped, or are of different clusters. */
final class SnapshotPairCheck {

  /** A restore raises the revision by about a billion. */
  private static final long RESTORE_GAP = 500_000_000;

  private SnapshotPairCheck() {}

  /** {@return whether nothing suggests a swap, or two clusters} */
  static boolean isInOrder(SnapshotContents source, SnapshotContents since) {
    return source.kubernetes().identity().equals(since.kubernetes().identity())
        && !continues(since, source)
        && source.revision() - since.revision() < RESTORE_GAP;
  }

  /** Adds to the findings of a finished extraction. */
  static void warn(SnapshotContents source, SnapshotContents since, Findings findings) {
    Optional<String> uid = source.kubernetes().identity().map(ClusterIdentity::uid);
    Optional<String> sinceUid = since.kubernetes().identity().map(ClusterIdentity::uid);
    if (uid.isPresent() && sinceUid.isPresent() && !uid.equals(sinceUid)) {
      findings
          .problems()
          .add(
              0,
              "The snapshots are of different clusters: kube-system has the UIDs %s and %s."
                  .formatted(uid.get(), sinceUid.get()));
    } else if (continues(since, source)) {
      findings
          .problems()
          .add(
              0,
              "The snapshot of %s is the newer one (revision %s against %s), so any written object is in its older state. To get the newer objects, swap the two."
                  .formatted(Setting.SINCE, since.revision(), source.revision()));
    } else if (source.revision() - since.revision() >= RESTORE_GAP) {
      // This order is right for the changes after a restore, if there are any.
      (findings.written().isEmpty() ? findings.problems() : findings.notes())
          .add(
              "The snapshot of %s is from before a restore, and the other from after it. To get the objects that this restore has lost, swap the two."
                  .formatted(Setting.SINCE));
    }
  }

  /** The raft index starts again with each restore, also with one that raises no revision. */
  private static boolean continues(SnapshotContents later, SnapshotContents earlier) {
    long gap = later.revision() - earlier.revision();
    return gap > 0 && gap < RESTORE_GAP && later.consistentIndex() >= earlier.consistentIndex();
  }
}
