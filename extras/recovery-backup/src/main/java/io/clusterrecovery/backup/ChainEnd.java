package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentHeader;
import io.clusterrecovery.backup.internal.archive.SegmentName;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Where a follower stands.
 *
 * @param digest what the next segment names as its predecessor
 * @param lastChanges see {@link SegmentHeader}
 * @param bytes of all segments
 */
record ChainEnd(
    SignatureFile backup,
    String digest,
    long revision,
    String lastChanges,
    Set<String> encryptionKeys,
    int segments,
    long bytes) {
  /** The chain cannot go on. The message is the reason, as a part of a sentence. */
  static final class ReachedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReachedException(String why) {
      super(why);
    }
  }

  /**
   * {@return the end of a backup's chain in the store}
   *
   * @param encryptionKeys those that the backup is known to hold
   * @throws ReachedException if it has a gap, or its last segment is not sound
   */
  static ChainEnd find(Chain chain, BackupStore store, Set<String> encryptionKeys, RunContext run) {
    if (chain.pointAt(Instant.MAX).gap().isPresent()) {
      throw new ReachedException("its saved changes have a gap");
    }
    SignatureFile backup = chain.base();
    List<SegmentName> path = chain.pathToEnd();
    if (path.isEmpty()) {
      return new ChainEnd(backup, backup.sha256(), backup.revision(), "", encryptionKeys, 0, 0);
    }
    Segment last =
        new ChainReader(store, chain, run)
            .findSigned(path.getFirst())
            .orElseThrow(() -> new ReachedException("its last segment is damaged or forged"));
    Set<String> keys = new HashSet<>(encryptionKeys);
    keys.addAll(last.header().encryptionKeys());
    return new ChainEnd(
        backup,
        last.digest(),
        last.header().revision(),
        last.header().lastChanges(),
        keys,
        path.size(),
        path.stream().mapToLong(name -> requireNonNull(chain.lengths().get(name))).sum());
  }

  ChainEnd after(Segment next) {
    return new ChainEnd(
        backup,
        next.digest(),
        next.header().revision(),
        next.header().lastChanges(),
        encryptionKeys,
        segments + 1,
        bytes + next.length());
  }
}
