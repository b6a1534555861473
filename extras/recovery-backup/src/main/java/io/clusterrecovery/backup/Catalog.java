package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.internal.shared.text.Ages;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The files of a store at one moment, as backups. A signature file is read once, when its backup is
 * needed. Backups with a date in the future come last, so that they hide no other.
 */
record Catalog(
    BackupStore store,
    OriginProofRules trust,
    List<BackupStore.Entry> entries,
    Instant now,
    Map<String, StoredBackup> judged) {
  private static final int AT_ONCE = 16;
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

  static Catalog of(BackupStore store, OriginProofRules trust, Instant now) {
    return new Catalog(store, trust, List.copyOf(store.list()), now, new ConcurrentHashMap<>());
  }

  /** {@return this catalog} Reads all of this cluster's signature files, several at once. */
  Catalog readAll() {
    backups()
        .filter(file -> isOwn(file.name()) && !judged.containsKey(file.name()))
        .gather(Gatherers.mapConcurrent(AT_ONCE, this::judge))
        .forEach(_ -> {});
    return this;
  }

  static boolean isFuture(Instant time, Instant now) {
    return time.isAfter(now.plus(CLOCK_SKEW));
  }

  /**
   * {@return the backups that may be of this cluster, the newest first} Without a pinned UID, those
   * are all. Two UIDs can begin alike.
   */
  Stream<StoredBackup> own() {
    return backups()
        .filter(file -> isOwn(file.name()))
        .map(this::judgeWithDate)
        .filter(stored ->
            stored
                .backup()
                .problem()
                .filter(why -> why.code() == Code.SNAPSHOT_OF_OTHER_CLUSTER)
                .isEmpty());
  }

  /** {@return this cluster's newest backup that a pinned signer has signed} */
  Optional<Backup> newestSigned() {
    return newestSignedExcept(stored -> false);
  }

  Optional<Backup> newestSignedExcept(Predicate<StoredBackup> skipped) {
    return signed().filter(skipped.negate()).map(StoredBackup::backup).findFirst();
  }

  /** {@return this cluster's backups that a pinned signer has signed, the newest first} */
  Stream<StoredBackup> signed() {
    return own().filter(stored -> stored.backup().problem().isEmpty());
  }

  /** {@return why backups that are newer than {@link #newestSigned} do not count} */
  List<String> doubtsOfNewer() {
    return own()
        .map(stored -> stored.backup().problem())
        .takeWhile(Optional::isPresent)
        .flatMap(Optional::stream)
        .map(Refusal::found)
        .toList();
  }

  /**
   * {@return all backups, the newest first} Those of other clusters are known by their names alone.
   */
  List<Backup> all() {
    return backups()
        .map(file -> isOwn(file.name()) ? judgeWithDate(file).backup() : foreign(file))
        .toList();
  }

  /** {@return the file of that name, whatever its name and date are} */
  Optional<StoredBackup> named(String name) {
    return finished(name).map(this::judge);
  }

  Optional<BackupStore.Entry> finished(String name) {
    return entries.stream()
        .filter(entry -> !entry.unfinished() && entry.name().equals(name))
        .findFirst();
  }

  /** {@return whether a name is that of a backup, and fits this cluster} */
  boolean isOwn(String name) {
    return BackupName.parse(name)
        .filter(parts -> trust.clusterUid().stream().allMatch(parts::fits))
        .isPresent();
  }

  /** {@return the refusal for a store without a backup of this cluster} */
  RefusedException empty() {
    return refused(
        Code.BACKUP_MISSING,
        "%s has no backup of this cluster.".formatted(store),
        "Take one with 'recover backup take', or correct 'store' and 'clusterUid' in the site file.");
  }

  private Stream<BackupStore.Entry> backups() {
    return entries.stream()
        .filter(entry -> !entry.unfinished() && BackupName.parse(entry.name()).isPresent())
        .sorted(
            Comparator.comparing((BackupStore.Entry entry) -> !isMisdated(entry))
                .thenComparing(entry -> parts(entry).time())
                .thenComparingLong(entry -> parts(entry).revision())
                .reversed())
        .toList()
        .stream();
  }

  /** {@return the signed backups of this cluster that are dated in the future} */
  List<Backup> misdated() {
    return backups()
        .filter(file -> isOwn(file.name()) && isMisdated(file))
        .map(file -> judge(file).backup())
        .filter(backup -> backup.problem().isEmpty())
        .toList();
  }

  /** {@return why a backup's date cannot be true, if it cannot} */
  static Optional<Refusal> futureDate(String name, Instant time, Instant now) {
    return !isFuture(time, now)
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.CLOCK_SKEW,
                "The backup %s is dated %s in the future, so its age is unknown."
                    .formatted(name, Ages.words(Duration.between(now, time))),
                "Correct the clock of this machine, or of the one that takes the backups."));
  }

  /**
   * {@return a sentence for each misdated backup besides the chosen one} This machine's clock may
   * be the wrong one.
   */
  List<String> passedOver(Backup chosen) {
    return misdated().stream()
        .filter(other -> !other.name().equals(chosen.name()))
        .map(other ->
            "The backup %s is dated in the future, and does not count.%s"
                .formatted(
                    other.name(),
                    other.revision() > chosen.revision()
                        ? " It has a higher revision, so check the clocks: it may be the newest."
                        : ""))
        .toList();
  }

  private boolean isMisdated(BackupStore.Entry file) {
    return futureDate(file.name(), parts(file).time(), now).isPresent();
  }

  private StoredBackup judgeWithDate(BackupStore.Entry file) {
    return judge(file).doubted(futureDate(file.name(), parts(file).time(), now));
  }

  private StoredBackup judge(BackupStore.Entry file) {
    StoredBackup stored = judged.get(file.name());
    if (stored == null) {
      stored =
          StoredBackup.of(
              store, file, finished(file.name() + BackupName.SIGNATURE).isPresent(), trust);
      judged.put(file.name(), stored);
    }
    return stored;
  }

  private Backup foreign(BackupStore.Entry file) {
    BackupName parts = parts(file);
    return new Backup(
        file.name(),
        parts.time(),
        parts.revision(),
        file.length(),
        false,
        0,
        trust.otherCluster(file.name(), parts.cluster() + "…"));
  }

  private static BackupName parts(BackupStore.Entry file) {
    return BackupName.parse(file.name()).orElseThrow();
  }
}
