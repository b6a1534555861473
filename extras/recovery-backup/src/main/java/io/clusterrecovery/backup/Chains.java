package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The segments in a store, by their backups. Lists them when they are needed. Not thread-safe. */
final class Chains {
  /** A backup's snapshot is taken a moment after the time in its name. */
  static final Duration TAKING = Duration.ofMinutes(1);

  private final Catalog catalog;
  private final BackupStore store;
  private Map<BackupName, Map<SegmentName, Long>> byBackup = Map.of();
  private List<BackupStore.Entry> entries = List.of();
  private @Nullable String listedFrom;

  Chains(Catalog catalog) {
    this.catalog = catalog;
    this.store = catalog.store().changes();
  }

  BackupStore store() {
    return store;
  }

  /** {@return all files among the segments} Later calls then list nothing. */
  List<BackupStore.Entry> listAll() {
    listFrom("");
    return entries;
  }

  /** {@return the chain on a backup whose signature is proven} */
  Chain on(StoredBackup backup) {
    SignatureFile base = backup.signed().orElseThrow();
    listFrom(SegmentName.firstOn(base.name()));
    return Chain.of(base, byBackup.getOrDefault(base.name(), Map.of()), catalog.now());
  }

  boolean hasAnyOn(String backup) {
    Optional<BackupName> name = BackupName.parse(backup);
    name.map(SegmentName::firstOn).ifPresent(this::listFrom);
    return name.filter(byBackup::containsKey).isPresent();
  }

  /**
   * {@return the backup with the last point up to the limit} A follower goes on with an older
   * backup until it has seen the newer one.
   *
   * @param newest the last signed backup up to the limit
   * @param own tells the cluster's own history
   */
  StoredBackup choose(StoredBackup newest, Predicate<StoredBackup> own, Instant limit) {
    Instant taken = newest.backup().time();
    listFrom(SegmentName.firstOn(new BackupName(name(newest).cluster(), taken.minus(TAKING), 0)));
    Instant reach = on(newest).pointAt(limit).time();
    // The snapshot alone may have changes that came after the limit.
    Instant beaten =
        reach.equals(taken) && taken.plus(TAKING).isAfter(limit) ? taken.minus(TAKING) : reach;
    List<BackupName> rivals =
        byBackup.keySet().stream()
            .filter(name -> name.time().isBefore(taken) && catalog.isOwn(name.toString()))
            .filter(name ->
                requireNonNull(byBackup.get(name)).keySet().stream()
                    .anyMatch(one -> one.time().isAfter(beaten) && !one.time().isAfter(limit)))
            .toList();
    return rivals.stream()
        .flatMap(name -> catalog.named(name.toString()).stream())
        .filter(older -> older.backup().problem().isEmpty() && own.test(older))
        .filter(older -> on(older).pointAt(limit).time().isAfter(beaten))
        .max(Comparator.comparing(older -> on(older).pointAt(limit).time()))
        .orElse(newest);
  }

  private static BackupName name(StoredBackup backup) {
    return backup.signed().orElseThrow().name();
  }

  private void listFrom(String first) {
    if (listedFrom != null && listedFrom.compareTo(first) <= 0) {
      return;
    }
    entries = store.listFrom(first);
    byBackup = new HashMap<>();
    for (BackupStore.Entry file : entries) {
      SegmentName.parse(file.name())
          .filter(_ -> !file.unfinished())
          .ifPresent(name ->
              byBackup
                  .computeIfAbsent(name.backup(), _ -> new HashMap<>())
                  .put(name, file.length()));
    }
    listedFrom = first;
  }
}
