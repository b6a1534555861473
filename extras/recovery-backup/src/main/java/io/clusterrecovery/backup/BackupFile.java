package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A backup on this machine, for a look into it without a site file. Its saved changes are in the
 * folder {@code changes} beside it. Nothing proves who has made it, so a restore needs {@link
 * ClusterBackups#opener}.
 *
 * <p>Immutable and thread-safe.
 */
public final class BackupFile {
  private final Path file;
  private final AgeKey key;
  private final Optional<Instant> at;

  /** A backup whose large files are on the disk. */
  record Read(FetchedBackup.Unpacked unpacked, RestorePoint point, List<String> warnings) {}

  private BackupFile(Path file, AgeKey key, Optional<Instant> at) {
    this.file = requireNonNull(file, "file");
    this.key = requireNonNull(key, "key");
    this.at = at;
  }

  /** {@return the backup in that file, at its newest point} Reads nothing yet. */
  public static BackupFile of(Path file, AgeKey key) {
    return new BackupFile(file, key, Optional.empty());
  }

  /** {@return the same at its last point that is not after this time} */
  public BackupFile at(Instant time) {
    return new BackupFile(file, key, Optional.of(time));
  }

  /**
   * {@return the plain snapshot in a private folder, which goes when this JVM ends} This is for
   * short programs.
   *
   * @param notes gets sentences that name the point, and a gap before it
   * @throws RefusedException if the file is missing, damaged, or made for other keys
   */
  public Path decrypt(Consumer<String> notes) {
    Read read = read(ScratchFile.folder(), "");
    notes.accept(describe(read.point()));
    read.warnings().forEach(notes);
    return read.unpacked().snapshot();
  }

  static String describe(RestorePoint point) {
    return "The backup %s is read at the moment %s.".formatted(point.backup(), point.time());
  }

  /** Decrypts into files of that folder whose names begin with the prefix. */
  Read read(PrivateFolder folder, String prefix) {
    Map<String, Path> targets =
        Stream.of(Contents.SNAPSHOT, Contents.STATIC_RESOURCES)
            .collect(Collectors.toMap(entry -> entry, entry -> folder.file(prefix + entry)));
    Path real = ClusterBackups.real(file);
    if (!Files.isRegularFile(real)) {
      throw refused(
          Code.BACKUP_MISSING,
          "There is no file %s.".formatted(file),
          "Give the path of a backup, such as one in the store's folder.");
    }
    Contents contents =
        new ArchiveReader(file.toString(), Places.ANYWHERE, false, targets)
            .read(file, key.keys(), _ -> {});
    targets.values().forEach(path -> PrivateFolder.setOrigin(path, "in " + file));
    FetchedBackup.Unpacked unpacked = new FetchedBackup.Unpacked(contents, targets);
    RunContext run = RunContext.builder().listener(EventListener.NONE).build();
    WantedPoint wanted =
        WantedPoint.of(
            stored(real, contents.manifest()), OriginProofRules.UNPINNED, at, run.clock().now());
    RestorePoint point = wanted.write(folder, unpacked.snapshot(), key, run);
    return new Read(unpacked, point, wanted.warnings(point));
  }

  /** The signature file leads to the segments, if it is sound and of this backup. */
  private static StoredBackup stored(Path real, Manifest manifest) {
    FolderStore store = FolderStore.at(requireNonNull(real.getParent()));
    String name = String.valueOf(real.getFileName());
    long length = real.toFile().length();
    boolean signed = Files.isRegularFile(Path.of(real + BackupName.SIGNATURE));
    return new StoredBackup(
        store,
        new Backup(
            name,
            manifest.name().time(),
            manifest.revision(),
            length,
            manifest.stale(),
            manifest.gaps().size(),
            Optional.empty()),
        StoredBackup.of(
                store,
                new BackupStore.Entry(name, length, false),
                signed,
                OriginProofRules.UNPINNED)
            .signed()
            .filter(said -> said.isIntact() && said.describes(manifest)));
  }

  @Override
  public String toString() {
    return Printable.line("the backup " + file);
  }
}
