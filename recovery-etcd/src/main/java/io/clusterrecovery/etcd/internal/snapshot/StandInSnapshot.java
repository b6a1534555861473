package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Takes the place of a snapshot that is not at hand, in a plan that is only read. It has no file.
 */
public final class StandInSnapshot {
  private static final String NO_DIGEST = "none";

  private StandInSnapshot() {}

  /** {@return a snapshot with these members, of a database in that state} */
  public static InspectedSnapshot of(List<EtcdMember> members, ServingState state) {
    SnapshotContents contents =
        new SnapshotContents(
            state.databaseSize(),
            "0",
            0,
            0,
            0,
            false,
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            members,
            List.of(),
            state.alarms(),
            new KubernetesContents(Optional.empty(), Optional.empty(), List.of()));
    return new InspectedSnapshot(
        new Snapshot(
            Path.of("/nonexistent"),
            state.databaseSize(),
            NO_DIGEST,
            Snapshot.Checksum.MATCHES,
            contents),
        List.of(),
        state,
        true);
  }

  public static boolean is(Snapshot snapshot) {
    return snapshot.sha256().equals(NO_DIGEST);
  }
}
