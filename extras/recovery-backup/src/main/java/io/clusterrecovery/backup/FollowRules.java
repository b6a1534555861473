package io.clusterrecovery.backup;

import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.collect.ControlPlaneKeys;
import io.clusterrecovery.etcd.EtcdMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** When changes can be saved on a backup, and when a new one is due: pure functions. */
final class FollowRules {
  /** A little over a day, so that a nightly backup comes first. */
  static final Duration LONGEST = Duration.ofHours(25);

  /** A restore reads each segment by one call. */
  static final int MOST_SEGMENTS = 20_000;

  private static final long MOST_BYTES = 1L << 30;
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
  private static final Duration QUIET = Duration.ofMinutes(15);

  private FollowRules() {}

  /**
   * {@return why today's changes cannot rest on a backup, if they cannot}
   *
   * @param keys the fingerprints of the keys on the masters that answer
   */
  static Optional<String> findUnfit(
      SignatureFile backup, String signer, Map<String, String> keys, List<EtcdMember> members) {
    if (backup.stale()) {
      return Optional.of("it is possibly stale");
    }
    if (!backup.signer().equals(signer)) {
      return Optional.of("another key has signed it");
    }
    Map<String, String> held = backup.signedKeys();
    if (held.isEmpty()) {
      return Optional.of("it does not record its keys");
    }
    List<String> changed = ControlPlaneKeys.findChanged(keys, held);
    if (!changed.isEmpty()) {
      return Optional.of("it does not have the present keys of " + String.join(", ", changed));
    }
    return areSame(backup.locatedMembers(), members)
        ? Optional.empty()
        : Optional.of("etcd has other members now");
  }

  /**
   * A restore looks for the members that its snapshot lists, so those must be today's. And a copy
   * of the cluster can have the same ids, but has other URLs.
   */
  static boolean areSame(List<EtcdMember> these, List<EtcdMember> those) {
    return identities(these).equals(identities(those));
  }

  private static Set<List<Object>> identities(List<EtcdMember> members) {
    return members.stream()
        .map(one ->
            List.<Object>of(
                one.id(), one.name(), Set.copyOf(one.peerUrls()), Set.copyOf(one.clientUrls())))
        .collect(Collectors.toSet());
  }

  /** {@return whether a restore of that chain would take too long} */
  static boolean isTooLong(SignatureFile backup, int segments, long bytes, Instant now) {
    return backup.time().plus(LONGEST).isBefore(now)
        || segments >= MOST_SEGMENTS
        || bytes > Math.max(MOST_BYTES, 2 * backup.length());
  }

  /**
   * {@return the pause that must follow a full backup} A cause that no backup ends must not keep
   * etcd busy, or fill the store.
   *
   * @param last the pause after the one before
   * @param since how long before this one that has ended
   */
  static Duration pauseAfterBackup(Duration last, Duration since) {
    return last.isZero() || since.compareTo(QUIET) > 0
        ? FIRST_PAUSE
        : Collections.min(List.of(last.multipliedBy(2), LONGEST_PAUSE));
  }
}
