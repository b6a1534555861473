package io.clusterrecovery.cli;

import io.clusterrecovery.backup.BackupFile;
import io.clusterrecovery.backup.ClusterBackups;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that selects a backup's moment, for a command that only reads a snapshot. */
final class BackupPoint {
  @Option(names = "--at", paramLabel = "TIME", description = BackupOptions.AT)
  @Nullable Instant at;

  /**
   * {@return the snapshots themselves, or plain copies that go with the process} The moment is that
   * of the first backup among the files; another one is read at its newest point.
   */
  List<Path> open(SnapshotKey key, Output output, Path... files) {
    Instant time = at;
    if (time != null && Stream.of(files).noneMatch(ClusterBackups::isBackup)) {
      throw new IllegalArgumentException("--at is for a backup, whose name ends with .tar.zst.age");
    }
    List<Path> plain = new ArrayList<>();
    for (Path file : files) {
      if (ClusterBackups.isBackup(file)) {
        String label = files.length == 1 ? "" : plain.isEmpty() ? "OLD: " : "NEW: ";
        BackupFile backup = BackupFile.of(file, SnapshotKey.require(file, key.key));
        plain.add(
            (time == null ? backup : backup.at(time))
                .decrypt(note -> output.err().println(Facts.wrapped(label, note, "  "))));
        time = null;
      } else {
        plain.add(key.open(file));
      }
    }
    return plain;
  }
}
