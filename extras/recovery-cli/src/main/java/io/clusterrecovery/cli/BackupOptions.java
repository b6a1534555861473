package io.clusterrecovery.cli;

import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.BackupOpener;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.EncryptedSnapshot;
import io.clusterrecovery.backup.OpenedBackup;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that open a backup, where one is given as {@code --snapshot}. */
final class BackupOptions {
  static final String KEY = "The file with the private key for a backup or a safety snapshot.";

  static final String AT =
      "Take a backup with its saved changes up to this moment, such as 2027-01-10T09:30:00Z. The default is its newest point.";

  @Option(names = "--age-key", paramLabel = "FILE", description = KEY)
  @Nullable Path key;

  @Option(names = "--at", paramLabel = "TIME", description = AT)
  @Nullable Instant at;

  @Option(
      names = "--accept-unsigned-backup",
      description = "Restore a backup whose origin no pinned signature proves.")
  boolean unsigned;

  /** A rollback reads no source, so it must not need the store or the key. */
  boolean unread;

  private Optional<Instant> opened = Optional.empty();

  /** {@return the option that keeps a resume at this run's point, while a follower goes on} */
  List<String> chosenOptions() {
    return opened.filter(_ -> at == null).map(time -> "--at=" + time).stream().toList();
  }

  /**
   * {@return the restore, with a snapshot or a backup as its source}
   *
   * @throws IllegalArgumentException if the options do not fit the file
   */
  ClusterRestore from(Optional<Path> file, ClusterRestore restore, ClusterDescription cluster) {
    if (!unread && at != null && file.filter(ClusterBackups::isBackup).isEmpty()) {
      throw new IllegalArgumentException("--at is for a backup, whose name ends with .tar.zst.age");
    }
    if (!unread && !unsigned && file.filter(EncryptedSnapshot::isNamedSo).isPresent()) {
      EncryptedSnapshot source = SnapshotKey.unlock(file.get(), key);
      return restore.restoring(restorer -> restorer.from(source));
    }
    if (unread || file.filter(ClusterBackups::isBackup).isEmpty()) {
      if (!unread && (key != null || unsigned)) {
        throw new IllegalArgumentException(
            "--age-key is for a --snapshot whose name ends with .zst.age, and --accept-unsigned-backup for .tar.zst.age");
      }
      return !unread && file.isPresent()
          ? restore.fromSnapshot(file.get())
          : restore.restoring(restorer -> file.ifPresent(restorer::fromSnapshot));
    }
    if (key == null) {
      throw new IllegalArgumentException(
          "a backup is encrypted: give the private key with --age-key FILE");
    }
    BackupOpener opener =
        ClusterBackups.of(cluster).opener(file.get().toString()).key(AgeKey.read(key));
    RestoreOptions.when(unsigned, opener::acceptUnsignedBackup);
    Optional.ofNullable(at).or(() -> opened).ifPresent(opener::at);
    EventListener progress =
        Terminal.isThere() ? ConsoleProgress.terminal(System.err) : EventListener.NONE;
    OpenedBackup backup = opener.open(RunContext.builder().listener(progress).build());
    opened = Optional.of(backup.point().time());
    return backup.restoring(restore);
  }
}
