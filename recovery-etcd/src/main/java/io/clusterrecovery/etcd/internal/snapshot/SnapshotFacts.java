package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.util.List;
import java.util.stream.Collectors;

/** A plan's facts about a snapshot. */
public final class SnapshotFacts {
  private SnapshotFacts() {}

  /** {@return a snapshot in one line, with control characters as they are} */
  public static String phrase(Snapshot snapshot) {
    return "snapshot %s, %s bytes, checksum %s, revision %s, %s keys, members %s"
        .formatted(
            PrivateFolder.origin(snapshot.file()),
            snapshot.size(),
            snapshot.checksum(),
            snapshot.contents().revision(),
            snapshot.contents().keys(),
            MemberName.labels(snapshot.members()));
  }

  public static void tell(InspectedSnapshot inspected, Plan.Builder plan) {
    Snapshot snapshot = inspected.snapshot();
    SnapshotContents contents = snapshot.contents();
    KubernetesContents kubernetes = contents.kubernetes();
    plan.fact("snapshot", phrase(snapshot) + ", sha256 " + snapshot.sha256());
    plan.fact("snapshot's database", database(contents));
    tellClusters(inspected.clusters(), plan);
    plan.fact(
        "snapshot's newest change",
        kubernetes
            .newest()
            .map(at -> at + ", by the API server's clock")
            .orElse("unknown: the snapshot has no readable object with a time"));
    if (!kubernetes.encryption().isEmpty()) {
      plan.fact("snapshot's encryption", encryption(kubernetes));
    }
    if (!contents.alarms().isEmpty()) {
      plan.note(
          "The snapshot contains active alarms of etcd: "
              + String.join(", ", contents.alarms())
              + ".");
    }
    inspected
        .serving()
        .administrators()
        .ifPresent(users ->
            plan.fact(
                "snapshot's authentication",
                "enabled; users with the role root: "
                    + String.join(", ", users.stream().sorted().toList())));
    if (snapshot.checksum() == Snapshot.Checksum.ABSENT) {
      plan.note(
          "The snapshot has no checksum, so the SDK checked only its structure. Damage inside a value is not detected.");
    }
  }

  private static void tellClusters(List<ClusterIdentity> clusters, Plan.Builder plan) {
    clusters.forEach(id ->
        plan.fact("snapshot's cluster", "the namespace kube-system has the uid " + id.phrase()));
    if (clusters.isEmpty()) {
      plan.fact(
          "snapshot's cluster", "unknown: the snapshot has no readable namespace kube-system");
    } else if (clusters.size() > 1) {
      plan.warn(
          "%s Kubernetes clusters share this etcd: %s. A restore takes all of them back to the time of the snapshot."
              .formatted(
                  clusters.size(),
                  String.join(", ", clusters.stream().map(ClusterIdentity::prefix).toList())));
    }
  }

  private static String database(SnapshotContents contents) {
    return "revision %s, compacted up to %s, %s keys, raft index %s, cluster version %s, hash %s"
        .formatted(
            contents.revision(),
            contents.compactedRevision(),
            contents.keys(),
            contents.consistentIndex(),
            contents.clusterVersion().orElse("unknown"),
            contents.hash());
  }

  private static String encryption(KubernetesContents kubernetes) {
    return kubernetes.encryption().stream()
        .map(EncryptedBy::phrase)
        .collect(Collectors.joining(", "));
  }
}
