package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.archive.BackupName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of a store at one moment, as backups. A signature file is read only when its backup is
 * needed.
 */
record Catalog(BackupStore store, Trust trust, List<BackupStore.Entry> entries) {
  static Catalog of(BackupStore store, Trust trust) {
    return new Catalog(store, trust, List.copyOf(store.list()));
  }

  /**
   * {@return the backups that may be of this cluster, the newest first} Without a pinned UID, those
   * are all. Two UIDs can begin alike.
   */
  Stream<StoredBackup> own() {
    return backups()
        .filter(file -> isOwn(file.name()))
        .map(this::judge)
        .filter(
            stored ->
                stored
                    .backup()
                    .problem()
                    .filter(why -> why.code() == Code.SNAPSHOT_OF_OTHER_CLUSTER)
                    .isEmpty());
  }

  /** {@return this cluster's newest backup that a pinned signer has signed} */
  Optional<Backup> newestSigned() {
    return own().map(StoredBackup::backup).filter(backup -> backup.problem().isEmpty()).findFirst();
  }

  /**
   * {@return all backups, the newest first} Those of other clusters are known by their names alone.
   */
  List<Backup> all() {
    return backups()
        .map(file -> isOwn(file.name()) ? judge(file).backup() : foreign(file))
        .toList();
  }

  /** {@return the file of that name, whatever its name is} */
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
            Comparator.comparing((BackupStore.Entry entry) -> parts(entry).time())
                .thenComparing(entry -> parts(entry).revision())
                .reversed())
        .toList()
        .stream();
  }

  private StoredBackup judge(BackupStore.Entry file) {
    return StoredBackup.of(
        store, file, finished(file.name() + BackupName.SIGNATURE).isPresent(), trust);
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
