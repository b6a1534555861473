package io.clusterrecovery.etcd.internal.space;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import java.util.List;
import java.util.Optional;

/**
 * Whether a defragmentation is safe, and can help: pure functions of what was seen.
 *
 * @param serving the voters that serve, on hosts that the SDK can ask
 * @param absent the other voters
 */
record SpaceRules(List<String> serving, List<String> absent) {
  /** {@return whether etcd has no quorum while one member is defragmented} */
  boolean pauses() {
    return serving.size() - 1 <= (serving.size() + absent.size()) / 2;
  }

  /** A cluster of one or two has no way without a pause. */
  Optional<Refusal> findQuorumRisk() {
    return absent.isEmpty() || !pauses()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.MEMBERSHIP_UNHEALTHY,
                "The SDK does not see %s serve. Without the member that is defragmented, etcd would have no quorum."
                    .formatted(String.join(", ", absent)),
                "Bring etcd back there, or take a master that is gone for good out with 'recover remove'. Then try again."));
  }

  /** {@return the refusal, if that many bytes alone would raise the alarm again} */
  static Optional<Refusal> findExcess(String master, DatabaseQuota quota, long bytes) {
    return bytes < quota.bytes()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.DATABASE_FULL,
                "Without their history, etcd's keys still need %s MiB, and its quota on %s is %s."
                    .formatted(bytes >> 20, master, quota),
                "Delete objects, which etcd still allows. Or give etcd --quota-backend-bytes=%s, and restart one member after the other. Then try again."
                    .formatted(DatabaseQuota.enoughFor(bytes))));
  }
}
