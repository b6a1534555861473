package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import java.util.Optional;

/** The progress of a run's restore, as its survivor shows it. */
public enum RestoreProgress {
  /** The old data is in place. */
  NOT_MOVED,
  /** The old data is aside, and the restored etcd was not verified. */
  MOVED,
  VERIFIED,
  /** A rollback has begun or ended. */
  UNDONE;

  /** {@return the progress; empty if that run has begun no restore on this host} */
  public static Optional<RestoreProgress> on(RemoteHost host, RestoreMethod method, String run) {
    return RestoreMarker.on(host).stream()
        .filter(marker -> marker.run().value().equals(run))
        .findFirst()
        .map(marker -> of(marker, host, method));
  }

  /** {@return the run of the newest restore on a host, unless that was rolled back} */
  public static Optional<String> newestRunOn(RemoteHost host) {
    return RestoreMarker.on(host).stream()
        .reduce((older, newer) -> newer)
        .filter(marker -> marker.undoing() != RestoreMarker.Undoing.DONE)
        .map(marker -> marker.run().value());
  }

  /** {@return the folder of a host's old data, while a restore has put nothing in its place} */
  public static Optional<String> findDataAside(RemoteHost host, RestoreMethod method) {
    return newestRunOn(host)
        .flatMap(run ->
            DataUndo.find(host, method, new RunId(run))
                .filter(undo -> undo.stage() == RestoreMethod.Undo.Stage.MOVED_ASIDE)
                .filter(undo -> !isVerified(host, run)))
        .map(DataUndo::oldData);
  }

  private static boolean isVerified(RemoteHost host, String run) {
    return RestoreRecord.readAll(host).stream().anyMatch(record -> record.run().equals(run));
  }

  private static RestoreProgress of(RestoreMarker marker, RemoteHost host, RestoreMethod method) {
    if (marker.undoing() != RestoreMarker.Undoing.NOT) {
      return UNDONE;
    }
    if (isVerified(host, marker.run().value())) {
      return VERIFIED;
    }
    RunContext quiet = RunContext.builder().listener(EventListener.NONE).build();
    return method.prepareUndo(host, marker.run(), quiet, Plan.of("look", host.name())).stage()
            == RestoreMethod.Undo.Stage.NOT_MOVED
        ? NOT_MOVED
        : MOVED;
  }
}
