package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Whether a snapshot is the right one for a host: pure functions of what was seen. */
final class SnapshotFit {
  private static final Duration DEFAULT_AGE = Duration.ofHours(24);

  private SnapshotFit() {}

  /**
   * A Kubernetes cluster is known by its kube-system; another's snapshot may name the same hosts.
   * Several clusters can share an etcd, and the survivor's data tells one of them.
   */
  static Optional<Refusal> otherCluster(InspectedSnapshot snapshot, SurvivorData own) {
    return otherCluster(snapshot, own.identity().map(ClusterIdentity::uid));
  }

  static Optional<Refusal> otherCluster(InspectedSnapshot snapshot, Optional<String> wanted) {
    List<String> found = snapshot.clusters().stream().map(ClusterIdentity::uid).toList();
    if (wanted.isEmpty() || found.contains(wanted.get())) {
      return Optional.empty();
    }
    String what =
        found.isEmpty()
            ? "has no readable namespace kube-system, so its cluster is unknown"
            : "is from another cluster: its namespace kube-system has the uid "
                + String.join(" or ", found);
    return Optional.of(
        new Refusal(
            Code.SNAPSHOT_OF_OTHER_CLUSTER,
            "The snapshot %s %s. In the survivor's own data, that namespace has the uid %s."
                .formatted(PrivateFolder.origin(snapshot.snapshot().file()), what, wanted.get()),
            "Use a snapshot of this cluster."));
  }

  /**
   * {@return the way out, if the survivor has founded a new cluster in place of the snapshot's} The
   * first master does that when it starts without data (Kubernetes issue 88574).
   */
  static Optional<Refusal> foundedAnew(InspectedSnapshot snapshot, SurvivorData own, URI peerUrl) {
    boolean alone = own.members().size() == 1;
    boolean listed =
        snapshot.snapshot().members().stream().anyMatch(m -> m.peerUrls().contains(peerUrl));
    boolean younger =
        snapshot
            .snapshot()
            .contents()
            .kubernetes()
            .newest()
            .flatMap(then -> own.newest().map(now -> !now.isBefore(then)))
            .orElse(false);
    return alone
            && listed
            && younger
            && otherCluster(snapshot, own).isPresent()
            && own instanceof SurvivorData.Read read
        ? Optional.of(
            new Refusal(
                Code.SNAPSHOT_OF_OTHER_CLUSTER,
                "The survivor is the only member of a cluster that is newer than the snapshot, and the snapshot lists this member. It has probably started without data, and founded an empty cluster.",
                "If you want the snapshot's cluster back, discard the cluster in %s, and plan again with %s. 'recover diagnose' prints the command if you give it this snapshot."
                    .formatted(read.directory(), Setting.MEMBERS_OF_SNAPSHOT)))
        : Optional.empty();
  }

  /**
   * Whether it is older than what was accepted, by default a day. Of a database without Kubernetes
   * in it no age is asked; where there is, but nothing of it can be read, any acceptance will do.
   */
  static Optional<Refusal> tooOld(Snapshot snapshot, Instant now, Optional<Duration> accepted) {
    KubernetesContents kubernetes = snapshot.contents().kubernetes();
    if (kubernetes.newest().isEmpty()) {
      return kubernetes.encryption().isEmpty() || accepted.isPresent()
          ? Optional.empty()
          : Optional.of(refusal(snapshot, "has no readable timestamp, so its age is unknown"));
    }
    Duration age = Duration.between(kubernetes.newest().get(), now);
    Duration limit = accepted.orElse(DEFAULT_AGE);
    return age.compareTo(limit) <= 0
        ? Optional.empty()
        : Optional.of(
            refusal(
                snapshot,
                "is too old: its newest change was made at %s, %s hours ago, and the limit is %s hours"
                    .formatted(kubernetes.newest().get(), age.toHours(), limit.toHours())));
  }

  private static Refusal refusal(Snapshot snapshot, String found) {
    return new Refusal(
        Code.SNAPSHOT_TOO_OLD,
        "The snapshot %s %s.".formatted(PrivateFolder.origin(snapshot.file()), found),
        "Use a newer snapshot, because a restore loses all changes made after the snapshot. If there is no newer one, accept this one with %s."
            .formatted(Setting.SNAPSHOT_AGE));
  }
}
