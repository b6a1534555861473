package io.clusterrecovery.backup;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** The part of a pruning that concerns segments. A chain stays or goes with its backup. */
final class ChainPruning {
  private static final int AT_ONCE = 16;

  private final Catalog catalog;
  private final Chains chains;
  private final Map<BackupName, List<BackupStore.Entry>> byBackup =
      new TreeMap<>(Comparator.comparing(BackupName::toString));

  ChainPruning(Catalog catalog) {
    this.catalog = catalog;
    this.chains = new Chains(catalog);
    chains.listAll().stream()
        .sorted(Comparator.comparing(BackupStore.Entry::name).reversed())
        .forEach(file ->
            SegmentName.parse(file.name())
                .ifPresent(name ->
                    byBackup.computeIfAbsent(name.backup(), _ -> new ArrayList<>()).add(file)));
  }

  /** {@return the time of a signed backup's newest point} */
  Instant endOf(Backup backup) {
    return filesOf(backup.name()).isEmpty() || backup.problem().isPresent()
        ? backup.time()
        : chains.on(catalog.named(backup.name()).orElseThrow()).pointAt(Instant.MAX).time();
  }

  /** {@return where a signed backup's chain lacks a segment} */
  Optional<Refusal> gapOf(Backup backup) {
    return chains.on(catalog.named(backup.name()).orElseThrow()).pointAt(Instant.MAX).gap();
  }

  /** {@return a backup's segments, the newest first} */
  List<BackupStore.Entry> filesOf(String backup) {
    return BackupName.parse(backup).map(byBackup::get).orElse(List.of());
  }

  /** {@return why the store keeps them} A bucket's retention ends last for the newest. */
  Optional<String> lockOf(String backup) {
    return filesOf(backup).stream()
        .filter(file -> !file.unfinished())
        .findFirst()
        .flatMap(file -> chains.store().lock(file.name()))
        .map("its changes are "::concat);
  }

  /** {@return this cluster's backups that are gone, and have left segments} */
  List<String> findGone() {
    return byBackup.keySet().stream()
        .filter(name -> name.time().plus(PruneRules.ABANDONED).isBefore(catalog.now()))
        .map(BackupName::toString)
        .filter(name ->
            catalog.isOwn(name) && catalog.finished(name).isEmpty() && lockOf(name).isEmpty())
        .toList();
  }

  /** {@return the unfinished segments of a backup that stays, if nobody writes to them any more} */
  List<BackupStore.Entry> findAbandoned(String backup) {
    return filesOf(backup).stream()
        .filter(BackupStore.Entry::unfinished)
        .filter(file ->
            SegmentName.parse(file.name())
                .orElseThrow()
                .time()
                .plus(PruneRules.ABANDONED)
                .isBefore(catalog.now()))
        .toList();
  }

  /**
   * Deletes in the given order, several at once. An interrupted pruning then leaves the chain's
   * beginning.
   */
  void delete(List<BackupStore.Entry> newestFirst) {
    newestFirst.stream()
        .gather(Gatherers.windowFixed(AT_ONCE))
        .forEach(some ->
            Concurrently.map(
                some,
                file -> {
                  chains.store().delete(file);
                  return file;
                }));
  }
}
