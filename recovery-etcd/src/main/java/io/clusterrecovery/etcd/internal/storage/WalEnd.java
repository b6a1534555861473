package io.clusterrecovery.etcd.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where etcd's write-ahead log ends, as {@code ReadAll} in server/storage/wal/wal.go finds it. The
 * stored commit index is often lower: etcd writes that only with the next entry or vote ({@code
 * MustSync} in its raft), so the entries above it can be acknowledged writes.
 *
 * @param last the entry that was written last; a later leader may have overwritten higher ones
 * @param term the member's term, which no entry exceeds
 * @param vote the member that it has voted for in that term
 * @param offset the byte of the newest file after its last whole record
 * @param checksum the running checksum there
 */
public record WalEnd(LogPosition last, long term, long vote, int offset, int checksum) {
  /** The name of a file ends with the index of its first entry. */
  private static final Pattern NAME = Pattern.compile("-([0-9a-f]{16})\\.wal$");

  /**
   * Reads the newest file.
   *
   * @throws IOException if it is damaged; a torn last record is no damage
   */
  public static WalEnd of(String path, byte[] file) throws IOException {
    WalCheck check = WalCheck.of(file);
    if (check.damage().isPresent()) {
      throw new IOException("etcd's log is damaged: " + check.damage().get());
    }
    Matcher name = NAME.matcher(path);
    long before = name.find() ? Math.max(0, Long.parseUnsignedLong(name.group(1), 16) - 1) : 0;
    LogPosition last = null;
    LogPosition snapshot = null;
    long[] state = new long[3];
    WalRecords records = new WalRecords(ByteBuffer.wrap(file, 0, check.length()));
    while (records.next()) {
      if (records.type() == WalRecords.ENTRY) {
        long[] entry = records.numbers(3);
        last = new LogPosition(entry[1], entry[2]);
        snapshot = null;
      } else if (records.type() == WalRecords.STATE) {
        state = records.numbers(3);
        last = last == null ? new LogPosition(state[0], before) : last;
      } else if (records.type() == WalRecords.SNAPSHOT) {
        long[] saved = records.numbers(2);
        snapshot = new LogPosition(saved[1], saved[0]);
      }
    }
    if (last == null) {
      throw new IOException("etcd's log has no entry");
    }
    // A leader's snapshot replaces the log, once it is committed (ValidSnapshotEntries).
    if (snapshot != null
        && snapshot.index() <= state[2]
        && (snapshot.index() > last.index() || snapshot.isAfter(last))) {
      last = snapshot;
    }
    // The state follows the entries of the same write, so a crash can have torn it off.
    return last.term() > state[0]
        ? new WalEnd(last, last.term(), 0, check.length(), check.checksum())
        : new WalEnd(last, state[0], state[1], check.length(), check.checksum());
  }
}
