package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A backup's encrypted file in a private folder of this machine. Its digest is compared before
 * anything is decrypted, and the store cannot change it afterwards.
 */
record FetchedBackup(
    StoredBackup stored,
    BackupSettings settings,
    AgeKey key,
    PrivateFolder folder,
    Path file,
    String sha256)
    implements AutoCloseable {
  static FetchedBackup of(
      StoredBackup stored, BackupSettings settings, AgeKey key, RunContext run) {
    PrivateFolder folder = ScratchFile.folder();
    Path file = folder.file("backup" + BackupName.SUFFIX);
    boolean whole = false;
    try (OutputStream out = ScratchFile.create(file, stored.backup().length())) {
      FetchedBackup fetched =
          new FetchedBackup(stored, settings, key, folder, file, stored.copyTo(out, run));
      whole = true;
      return fetched;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (!whole) {
        ScratchFile.remove(folder);
      }
    }
  }

  String name() {
    return stored.backup().name();
  }

  /**
   * {@return what the backup holds, if it is whole, of this cluster, and the one that was signed}
   *
   * @param targets new files for the large entries that are wanted
   */
  Contents read(Map<String, Path> targets, RunContext run) {
    long length = stored.backup().length();
    PercentReporter meter =
        targets.isEmpty()
            ? new PercentReporter(run, "the masters' files", "memory", length)
            : new PercentReporter(run, "the snapshot", "a private folder", length);
    Contents contents =
        new ArchiveReader(name(), settings.places(), stored.backup().problem().isEmpty(), targets)
            .read(file, key.keys(), meter);
    Manifest manifest = contents.manifest();
    settings
        .trust()
        .otherCluster(name(), manifest.cluster())
        .or(() ->
            stored
                .signed()
                .filter(signed -> !signed.describes(manifest))
                .map(signed -> OriginProofRules.misnamed(name(), signed)))
        .ifPresent(why -> {
          throw new RefusedException(why, null);
        });
    return contents;
  }

  /**
   * A backup that was read to its end.
   *
   * @param merged the encrypted snapshot of the point, unless that is the backup itself
   */
  record Ready(
      Contents contents, RestorePoint point, List<String> warnings, Optional<Path> merged) {}

  /** Adds the changes once, because a run unpacks its backup for each plan and step. */
  Ready prepare(WantedPoint wanted, RunContext run) {
    if (wanted.findChain().isEmpty()) {
      return new Ready(
          read(Map.of(), run), wanted.base(), wanted.warnings(wanted.base()), Optional.empty());
    }
    Path plain = folder.file(Contents.SNAPSHOT);
    Path sealed = folder.file(Contents.SNAPSHOT + EncryptedSnapshot.SUFFIX);
    Contents contents = read(Map.of(Contents.SNAPSHOT, plain), run);
    RestorePoint point = wanted.write(folder, plain, key, run);
    EncryptedSnapshot.seal(plain, key.recipients());
    return new Ready(contents, point, wanted.warnings(point), Optional.of(sealed));
  }

  /** {@return the same as {@link #unpack(PrivateFolder, RunContext)}, with the point's snapshot} */
  Unpacked unpack(Ready ready, PrivateFolder into, RunContext run) {
    if (ready.merged().isEmpty()) {
      return unpack(into, run);
    }
    Path snapshot = into.file(Contents.SNAPSHOT);
    Path resources = into.file(Contents.STATIC_RESOURCES);
    if (ready.contents().manifest().entries().stream()
        .anyMatch(entry -> entry.name().equals(Contents.STATIC_RESOURCES))) {
      read(Map.of(Contents.STATIC_RESOURCES, resources), run);
    }
    new ArchiveReader(name(), Places.ANYWHERE, false, Map.of())
        .readSafetySnapshot(ready.merged().get(), key.keys(), snapshot);
    Stream.of(snapshot, resources).forEach(path -> PrivateFolder.setOrigin(path, "in " + name()));
    return new Unpacked(
        ready.contents(),
        Map.of(Contents.SNAPSHOT, snapshot, Contents.STATIC_RESOURCES, resources));
  }

  /** {@return the decrypted snapshot in that folder, with OpenShift's second file beside it} */
  Unpacked unpack(PrivateFolder into, RunContext run) {
    Map<String, Path> targets =
        Stream.of(Contents.SNAPSHOT, Contents.STATIC_RESOURCES)
            .collect(Collectors.toMap(entry -> entry, into::file));
    Contents contents = read(targets, run);
    targets.forEach((entry, path) -> PrivateFolder.setOrigin(path, "in " + name()));
    return new Unpacked(contents, targets);
  }

  /** A backup whose large files are on the disk. */
  record Unpacked(Contents contents, Map<String, Path> files) {
    Path snapshot() {
      return requireNonNull(files.get(Contents.SNAPSHOT));
    }
  }

  @Override
  public void close() {
    ScratchFile.remove(folder);
  }
}
