package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.util.List;

/**
 * The restores of other runs on the survivor. A preparation holds no lock, so its action compares
 * them again.
 */
record OtherRestores(List<RestoreRecord> verified, List<RestoreMarker> begun) {
  static OtherRestores of(List<RestoreRecord> records, List<RestoreMarker> markers, RunId own) {
    return new OtherRestores(
        records.stream().filter(record -> !record.run().equals(own.value())).toList(),
        markers.stream().filter(marker -> !marker.run().equals(own)).toList());
  }

  /** {@return the same preparation, whose action refuses if these have changed} */
  <R> Prepared<R> guard(RemoteHost survivor, Prepared<R> prepared) {
    return new Prepared<>(
        prepared.plan(),
        run -> {
          if (!equals(
              ReadOnlyWork.run(() ->
                  of(RestoreRecord.readAll(survivor), RestoreMarker.on(survivor), run.runId())))) {
            throw Refusals.refused(
                Code.PLAN_DRIFTED,
                "Another run has restored or rolled back etcd on %s since this plan was made."
                    .formatted(Labeled.labelOf(survivor)),
                "Plan again.");
          }
          return prepared.act().apply(run);
        });
  }
}
