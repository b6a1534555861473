package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.restore.RestoreMarker.Undoing;
import io.clusterrecovery.internal.shared.Setting;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A restore that has put its data in place and was not verified. Its etcd is a cluster of one that
 * may well have quorum, so whoever restores again must not be told to replace members.
 */
final class UnfinishedRestore {
  /** The advice after a restore that failed: another run cannot know what this one has done. */
  static final String NEXT = Setting.RESUME_OR_ROLL_BACK.toString();

  private static final String SINGLE =
      "A program or the prompt has begun it as a single operation. Call that restore again with the same source, or roll it back.";

  private UnfinishedRestore() {}

  /**
   * {@return the refusal that takes the place of all others, if there is such a restore}
   *
   * @param voters how many voters the cluster has now
   * @param markers the restores that have begun on the host, the oldest first
   * @param run the run that asks
   * @param isSingle tells whether a run is a {@link SingleRestore}
   */
  static Optional<Refusal> refusal(
      List<Refusal> others,
      long voters,
      List<RestoreMarker> markers,
      List<RestoreRecord> verified,
      RunId run,
      Predicate<RunId> isSingle) {
    boolean alone =
        voters == 1 && others.stream().anyMatch(other -> other.code() == Code.QUORUM_IS_THERE);
    return among(markers, verified)
        .filter(marker -> alone && !marker.run().equals(run))
        .map(marker ->
            new Refusal(
                Code.QUORUM_IS_THERE,
                "An earlier restore on this host was not finished: run %s, started at %s. etcd's data there may be its result."
                    .formatted(marker.run(), marker.begunAt()),
                isSingle.test(marker.run()) ? SINGLE : NEXT));
  }

  /** {@return the newest restore that was not rolled back, unless it was verified} */
  static Optional<RestoreMarker> among(List<RestoreMarker> markers, List<RestoreRecord> verified) {
    return markers.stream()
        .filter(marker -> marker.undoing() != Undoing.DONE)
        .reduce((older, newer) -> newer)
        .filter(marker -> verified.stream().noneMatch(r -> r.run().equals(marker.run().value())));
  }
}
