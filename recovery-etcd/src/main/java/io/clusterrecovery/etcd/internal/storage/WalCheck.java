package io.clusterrecovery.etcd.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks the newest file of a write-ahead log as etcd does at its start ({@code decodeRecord} and
 * {@code isTornEntry} in {@code server/storage/wal/decoder.go}). A torn last record is no damage:
 * etcd cuts it off, and nobody had acknowledged it.
 *
 * @param damage what etcd would refuse; empty if nothing
 * @param snapshotIndex the highest raft index at which the file records a raft snapshot
 * @param length the bytes of the whole records with which the file begins
 * @param checksum the running checksum after those
 */
public record WalCheck(Optional<String> damage, long snapshotIndex, int length, int checksum) {
  private static final int SECTOR = 512;

  /** The JDK's CRC32C cannot continue from a value, and each file continues the one before it. */
  private static final int[] CASTAGNOLI =
      IntStream.range(0, 256).map(WalCheck::remainder).toArray();

  private static int remainder(int value) {
    int crc = value;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      crc = (crc >>> 1) ^ ((crc & 1) == 0 ? 0 : 0x82f63b78);
    }
    return crc;
  }

  public static WalCheck of(byte[] file) {
    WalRecords records = new WalRecords(ByteBuffer.wrap(file));
    long snapshot = 0;
    int length = 0;
    int crc = 0;
    try {
      while (records.next()) {
        int expected =
            records.type() == WalRecords.CHECKSUM
                ? records.checksum()
                : update(crc, file, records.dataStart(), records.dataEnd());
        if (expected != records.checksum()) {
          return new WalCheck(
              findDamage(records, file, "does not match its checksum"), snapshot, length, crc);
        }
        if (records.type() == WalRecords.SNAPSHOT) {
          snapshot = Math.max(snapshot, records.numbers(1)[0]);
        }
        length = (int) records.end();
        crc = expected;
      }
      return new WalCheck(Optional.empty(), snapshot, length, crc);
    } catch (IOException e) {
      return new WalCheck(findDamage(records, file, "cannot be read"), snapshot, length, crc);
    }
  }

  /** {@return the running checksum after these bytes} */
  static int update(int before, byte[] bytes, int from, int to) {
    int crc = ~before;
    for (int at = from; at < to; at++) {
      crc = (crc >>> 8) ^ CASTAGNOLI[(crc ^ bytes[at]) & 0xff];
    }
    return ~crc;
  }

  private static Optional<String> findDamage(WalRecords record, byte[] file, String how) {
    return isTorn(file, record.start(), record.end())
        ? Optional.empty()
        : Optional.of("the record at byte %s %s".formatted(record.start(), how));
  }

  /** A record is torn if it passes the file's end, or if its part in one sector is all zeros. */
  private static boolean isTorn(byte[] file, int start, long end) {
    if (end > file.length) {
      return true;
    }
    for (int from = start; from < end; from += SECTOR - from % SECTOR) {
      int to = (int) Math.min(end, from + SECTOR - from % SECTOR);
      if (IntStream.range(from, to).allMatch(at -> file[at] == 0)) {
        return true;
      }
    }
    return false;
  }
}
