package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A restore that this run has verified already, by its record on the host. The run never restores
 * once more: what it has restored comes back, or somebody has to look.
 */
record EndedRestore(RestoreRecord record) {
  /** A look may begin just before the limit. */
  private static final Duration LAST_LOOK = Duration.ofMinutes(1);

  /** {@return the one of those recorded on the host that this run has made} */
  static Optional<EndedRestore> of(List<RestoreRecord> records, RunContext run) {
    return records.stream()
        .filter(record -> record.run().equals(run.runId().value()))
        .map(EndedRestore::new)
        .findFirst();
  }

  /**
   * Looks again until its cluster is recognized: operators of a platform may start etcd anew at
   * this moment. Gives nothing at the limit, or if another cluster answers.
   */
  Optional<EarlierRestore> awaited(
      QuorumObservation seen,
      Supplier<Optional<EarlierRestore>> look,
      Duration limit,
      RunContext run) {
    if (seen.status()
        .filter(status -> !status.clusterId().equals(record.clusterId()))
        .isPresent()) {
      return Optional.empty();
    }
    Duration end = run.clock().elapsed().plus(limit);
    Wait wait = Wait.named("etcd that this run has restored answers", limit.plus(LAST_LOOK));
    return run.await(
        wait,
        () -> {
          Optional<EarlierRestore> found = look.get();
          return found.isPresent() || run.clock().elapsed().compareTo(end) >= 0
              ? Poll.done(found)
              : Poll.notYet("it does not answer");
        });
  }

  Refusal refusal() {
    return new Refusal(
        Code.PLAN_DRIFTED,
        "This run restored etcd and verified it at %s, but that cluster does not answer now."
            .formatted(record.verifiedAt()),
        "Look at etcd's log on the survivor to find out why. To restore again, start a new run.");
  }
}
