package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A safety snapshot that a restore has encrypted, with the key that opens it. It is decrypted anew
 * for each plan and step, into a private folder that goes at the step's end.
 *
 * <pre>{@code
 * EncryptedSnapshot before = EncryptedSnapshot.of(Path.of("RUN-before.db.zst.age"), key);
 * ClusterRestore.of(cluster).restoring(restore -> restore.from(before).rewind());
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public final class EncryptedSnapshot implements SnapshotSource {
  static final String SUFFIX = ".zst.age";

  private final Path file;
  private final AgeKey key;

  private EncryptedSnapshot(Path file, AgeKey key) {
    this.file = requireNonNull(file, "file");
    this.key = requireNonNull(key, "key");
  }

  /** {@return the snapshot in that file} Reads nothing yet. */
  public static EncryptedSnapshot of(Path file, AgeKey key) {
    return new EncryptedSnapshot(file, key);
  }

  /** {@return whether a file's name is that of an encrypted snapshot, and not that of a backup} */
  public static boolean isNamedSo(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(SUFFIX)
        && !ClusterBackups.isBackup(file);
  }

  @Override
  public Path open(RunContext run, Plan.Builder plan) {
    PrivateFolder folder = ScratchFile.folder();
    run.atEnd(() -> ScratchFile.remove(folder));
    return decryptInto(folder);
  }

  /**
   * {@return the plain snapshot in a private folder, which goes when this JVM ends} This is for
   * short programs.
   *
   * @throws RefusedException if the file is damaged, or made for other keys
   */
  public Path decrypt() {
    return decryptInto(ScratchFile.folder());
  }

  private Path decryptInto(PrivateFolder folder) {
    Path plain = folder.file("snapshot.db");
    new ArchiveReader(file.toString(), Places.ANYWHERE, false, Map.of())
        .readSafetySnapshot(file, key.keys(), plain);
    PrivateFolder.setOrigin(plain, file.toString());
    return plain;
  }

  /** Encrypts the snapshot to the key that has opened this one. */
  @Override
  public Path protect(Path safetySnapshot) {
    return seal(safetySnapshot, key.recipients());
  }

  /** {@return the encrypted file beside the plain one} The plain one is deleted afterwards. */
  static Path seal(Path plain, List<String> recipients) {
    Path kept = Path.of(plain + SUFFIX);
    try {
      try (FileChannel file =
              FileChannel.open(
                  kept, Set.of(CREATE, WRITE, TRUNCATE_EXISTING, SYNC), OwnerOnly.file(kept));
          OutputStream sealed =
              Envelope.sealing(
                  new BufferedOutputStream(Channels.newOutputStream(file), 1 << 20), recipients)) {
        Files.copy(plain, sealed);
      }
      Files.delete(plain);
      return kept;
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "The safety snapshot %s could not be encrypted: %s."
              .formatted(plain, FailureText.of(e, kept)),
          "Free some space there, then run the step again.",
          e);
    }
  }

  @Override
  public String toString() {
    return Printable.line("the snapshot " + file);
  }
}
