package io.clusterrecovery.backup;

import io.clusterrecovery.internal.shared.text.Ages;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Which backups stay: pure functions of what is in the store.
 *
 * @param count how many of the newest signed backups stay; 0 if only the age counts
 * @param within backups stay that are younger than this
 */
record PruneRules(int count, Duration within) {
  /** Nobody writes to an upload of this age any more. */
  static final Duration ABANDONED = Duration.ofDays(1);

  /**
   * {@return why each backup stays; those without a reason go}
   *
   * @param own the backups whose names fit the cluster, the newest first
   * @param good the newest one that was read and found unchanged, and is not stale
   * @param endOf gives the time of a backup's newest point
   */
  Map<Backup, Optional<String>> decide(
      List<Backup> own, Backup good, Instant now, Function<Backup, Instant> endOf) {
    Instant goodEnd = endOf.apply(good);
    Map<Backup, Optional<String>> reasons = new LinkedHashMap<>();
    int counted = 0;
    boolean newer = true;
    int fewestGaps = good.gaps();
    long highestRevision = good.revision();
    for (Backup backup : own) {
      newer &= !backup.equals(good);
      // Stale or damaged backups must not push the good ones out.
      boolean counts = backup.problem().isEmpty() && !backup.stale() && !newer;
      if (counts) {
        counted++;
      }
      boolean fuller = counts && backup.gaps() < fewestGaps;
      fewestGaps = fuller ? backup.gaps() : fewestGaps;
      // The revision goes back when etcd loses its data; this may be the last backup before that.
      boolean further = counts && backup.revision() > highestRevision;
      highestRevision = further ? backup.revision() : highestRevision;
      Instant end = endOf.apply(backup);
      reasons.put(
          backup,
          reason(backup, backup.equals(good), newer, counted, now)
              .or(() -> byChanges(backup, end, goodEnd, now))
              .or(() -> fuller ? Optional.of("fewer gaps than all newer ones") : Optional.empty())
              .or(() ->
                  further
                      ? Optional.of("a higher revision than all newer ones")
                      : Optional.empty()));
    }
    return reasons;
  }

  private Optional<String> byChanges(Backup backup, Instant end, Instant goodEnd, Instant now) {
    if (!end.isAfter(backup.time())) {
      return Optional.empty();
    }
    if (end.isAfter(goodEnd)) {
      return Optional.of("later changes than the newest good backup");
    }
    return end.plus(within).isAfter(now) && !within.isZero()
        ? Optional.of("changes younger than " + Ages.words(within))
        : Optional.empty();
  }

  private Optional<String> reason(
      Backup backup, boolean good, boolean newer, int counted, Instant now) {
    if (backup.problem().isPresent()) {
      return Optional.of(backup.state() + ", so it is not the SDK's to delete");
    }
    if (good || newer) {
      return Optional.of(good ? "the newest good backup" : "newer than the newest good backup");
    }
    if (backup.stale() ? counted < count : counted <= count) {
      return Optional.of("among the newest " + count);
    }
    return backup.time().plus(within).isAfter(now)
        ? Optional.of("younger than " + Ages.words(within))
        : Optional.empty();
  }
}
