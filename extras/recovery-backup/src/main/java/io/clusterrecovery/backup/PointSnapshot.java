package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentBody;
import io.clusterrecovery.backup.internal.archive.SegmentHeader;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.etcd.internal.snapshot.KeyChange;
import io.clusterrecovery.etcd.internal.snapshot.LastValues;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotMerge;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns a backup's decrypted snapshot into that of a later point. */
record PointSnapshot(BackupStore store, AgeKey key, RunContext run) {
  /**
   * Replaces the file by the snapshot of the last sound point up to the limit.
   *
   * @param snapshot a file of that folder
   * @throws RefusedException if a segment cannot be read, or was made for other keys
   */
  RestorePoint write(Chain listed, Instant limit, PrivateFolder folder, Path snapshot) {
    Chain chain = listed;
    try {
      for (Optional<Chain> worse = Optional.of(chain); worse.isPresent(); ) {
        chain = worse.get();
        List<SegmentName> path = chain.pathTo(limit);
        worse = path.isEmpty() ? Optional.empty() : merge(chain, path, folder, snapshot);
      }
      return chain.pointAt(limit);
    } catch (IOException e) {
      throw ScratchFile.unwritable(e);
    } catch (BoltFormatException e) {
      throw refused(
          Code.BACKUP_DAMAGED,
          "The snapshot in the backup %s cannot be used: %s."
              .formatted(listed.base().name(), FailureText.of(e)),
          ArchiveReader.ANOTHER,
          e);
    }
  }

  /** {@return the chain with a further fault; empty if the snapshot is that of the path's end} */
  private Optional<Chain> merge(
      Chain chain, List<SegmentName> path, PrivateFolder folder, Path snapshot) throws IOException {
    Path merged = folder.file("merged.db");
    try (SnapshotMerge merge = SnapshotMerge.on(snapshot);
        LastValues values = new LastValues(merge.revision(), folder.file("last-values"))) {
      List<SegmentHeader> last = new ArrayList<>();
      Optional<Chain> worse =
          new ChainReader(store, chain, run)
              .findFault(
                  path,
                  (segment, after) -> {
                    if (last.isEmpty()) {
                      last.add(segment.header());
                    }
                    add(open(segment, after, chain), values);
                  });
      if (worse.isPresent()) {
        return worse;
      }
      if (last.getFirst().revision() < merge.revision()
          || !merge.write(values, last.getFirst().raftIndex(), merged)) {
        return Optional.of(
            chain.with(path.getLast(), "has the changes of another history than the backup"));
      }
    }
    Files.move(merged, snapshot, StandardCopyOption.REPLACE_EXISTING);
    return Optional.empty();
  }

  private static void add(SegmentBody body, LastValues values) {
    try {
      values.addEarlier(body.changes(), body.leases());
    } catch (IOException e) {
      throw ScratchFile.unwritable(e);
    }
  }

  private SegmentBody open(Segment segment, long after, Chain chain) {
    try {
      SegmentBody body = segment.open(key.keys());
      long revisions =
          body.changes().stream()
              .mapToLong(KeyChange::revision)
              .filter(one -> one > after)
              .distinct()
              .count();
      if (revisions != segment.header().revision() - after) {
        throw new IOException("it does not have each revision of its period");
      }
      return body;
    } catch (IOException | GeneralSecurityException e) {
      throw refused(
          e instanceof GeneralSecurityException ? Code.BACKUP_KEY_WRONG : Code.BACKUP_DAMAGED,
          "The segment %s does not open: %s.".formatted(segment, FailureText.of(e)),
          ChainReader.doWithout(segment.name(), chain),
          e);
    }
  }
}
