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
 */
public record WalCheck(Optional<String> damage, long snapshotIndex) {
  private static final int CHECKSUM = 4;
  private static final int SNAPSHOT = 5;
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
    int crc = 0;
    try {
      while (records.next()) {
        crc = records.type() == CHECKSUM ? records.checksum() : update(crc, file, records);
        if (crc != records.checksum()) {
          return endingAt(records, file, snapshot, "does not match its checksum");
        }
        ProtobufFields data = records.data();
        if (records.type() == SNAPSHOT && data != null && data.next() && data.isNumber(1)) {
          snapshot = Math.max(snapshot, data.number());
        }
      }
      return new WalCheck(Optional.empty(), snapshot);
    } catch (IOException | ProtobufFormatException e) {
      return endingAt(records, file, snapshot, "cannot be read");
    }
  }

  private static int update(int before, byte[] file, WalRecords record) {
    int crc = ~before;
    for (int at = record.dataStart(); at < record.dataEnd(); at++) {
      crc = (crc >>> 8) ^ CASTAGNOLI[(crc ^ file[at]) & 0xff];
    }
    return ~crc;
  }

  private static WalCheck endingAt(WalRecords record, byte[] file, long snapshot, String how) {
    return new WalCheck(
        isTorn(file, record.start(), record.end())
            ? Optional.empty()
            : Optional.of("the record at byte %s %s".formatted(record.start(), how)),
        snapshot);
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
