package io.clusterrecovery.cli;

import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.EncryptedSnapshot;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that opens an encrypted safety snapshot, for a command that only reads one. */
final class SnapshotKey {
  @Option(names = "--age-key", paramLabel = "FILE", description = BackupOptions.KEY)
  @Nullable Path key;

  /** {@return the snapshot itself, or a plain copy that goes with the process} */
  Path open(Path snapshot) {
    return open(snapshot, key);
  }

  static Path open(Path snapshot, @Nullable Path key) {
    return EncryptedSnapshot.isNamedSo(snapshot) ? unlock(snapshot, key).decrypt() : snapshot;
  }

  /**
   * {@return the snapshot with its key}
   *
   * @throws IllegalArgumentException if there is no key
   */
  static EncryptedSnapshot unlock(Path snapshot, @Nullable Path key) {
    return EncryptedSnapshot.of(snapshot, require(snapshot, key));
  }

  static AgeKey require(Path snapshot, @Nullable Path key) {
    if (key == null) {
      throw new IllegalArgumentException(
          "%s is encrypted: give the private key with --age-key FILE".formatted(snapshot));
    }
    return AgeKey.read(key);
  }
}
