package io.clusterrecovery.etcd;

import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Snapshots as an inspection would give them. */
public final class SnapshotFixture {
  private SnapshotFixture() {}

  public static Snapshot whole(String sha256, EtcdMember... members) {
    return new Snapshot(
        Path.of("s.db"), 1 << 20, sha256, Snapshot.Checksum.MATCHES, contents(List.of(members)));
  }

  public static Snapshot withoutChecksum(EtcdMember... members) {
    return new Snapshot(
        Path.of("db"), 1 << 20, "00", Snapshot.Checksum.ABSENT, contents(List.of(members)));
  }

  public static Snapshot holding(KubernetesContents kubernetes, EtcdMember... members) {
    SnapshotContents contents = contents(List.of(members), kubernetes);
    return new Snapshot(Path.of("s.db"), 1 << 20, "00", Snapshot.Checksum.MATCHES, contents);
  }

  /** The same, as an inspection gives it to a restore. */
  public static InspectedSnapshot inspected(Snapshot snapshot) {
    return new InspectedSnapshot(
        snapshot,
        snapshot.contents().kubernetes().identity().stream().toList(),
        ServingState.NEW,
        true);
  }

  private static SnapshotContents contents(List<EtcdMember> members) {
    return contents(members, new KubernetesContents(Optional.empty(), Optional.empty(), List.of()));
  }

  private static SnapshotContents contents(
      List<EtcdMember> members, KubernetesContents kubernetes) {
    return new SnapshotContents(
        1 << 20,
        "0",
        7,
        3,
        0,
        false,
        9,
        2,
        Optional.empty(),
        Optional.of("3.5.0"),
        members,
        List.of(),
        List.of(),
        kubernetes);
  }
}
