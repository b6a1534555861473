package io.clusterrecovery.etcd.internal.storage;

import io.clusterrecovery.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The records of a file of etcd's write-ahead log, one after the other: {@code walpb.Record}s, each
 * with its length before it and padded to eight bytes (etcd, {@code server/storage/wal}). The file
 * is longer than what was written to it; the rest is zeros.
 */
public final class WalRecords {
  /** A record's type: whose log it is. */
  static final int METADATA = 1;

  /** A record's type: an entry, committed or not. */
  public static final int ENTRY = 2;

  /** A record's type: term, vote and commit index. */
  static final int STATE = 3;

  /** A record's type: the running checksum with which a file begins. */
  static final int CHECKSUM = 4;

  /** A record's type: index and term of a raft snapshot. */
  static final int SNAPSHOT = 5;

  private static final long LENGTH = 0x00ff_ffff_ffff_ffffL;

  private final ByteBuffer file;
  private long type;
  private int checksum;
  private int start;
  private long end;
  private int dataStart;
  private int dataEnd;
  private @Nullable ProtobufFields data;

  public WalRecords(ByteBuffer file) {
    this.file = file.duplicate().order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Folds the data of all records of a type, up to the first one that is torn or damaged. */
  static <T> T fold(ByteBuffer file, int type, T first, BiFunction<T, ProtobufFields, T> next) {
    WalRecords records = new WalRecords(file);
    T found = first;
    try {
      while (records.next()) {
        ProtobufFields data = records.data();
        if (records.type() == type && data != null) {
          found = next.apply(found, data);
        }
      }
    } catch (IOException | ProtobufFormatException torn) {
      return found;
    }
    return found;
  }

  /**
   * Goes to the next record.
   *
   * @return whether there is one
   * @throws IOException if what is there is no record, or not a whole one
   */
  public boolean next() throws IOException {
    if (file.remaining() < Long.BYTES) {
      return false;
    }
    long frame = file.getLong();
    if (frame == 0) {
      return false;
    }
    start = file.position();
    end = start + (frame & LENGTH) + padding(frame);
    int length = length(frame);
    try {
      read(new ProtobufFields(file, file.position(), file.position() + length));
      file.position(file.position() + length + padding(frame));
    } catch (ProtobufFormatException | IllegalArgumentException e) {
      throw new IOException("the file is not an etcd log: " + FailureText.of(e), e);
    }
    return true;
  }

  public long type() {
    return type;
  }

  /** {@return what it holds, if anything} */
  @Nullable
  public ProtobufFields data() {
    return data;
  }

  /** {@return the first fields of what it holds; 0 for one that is absent or no number} */
  public long[] numbers(int count) throws IOException {
    long[] numbers = new long[count];
    ProtobufFields fields = new ProtobufFields(file, dataStart, dataEnd);
    try {
      while (fields.next()) {
        for (int field = 1; field <= count; field++) {
          if (fields.isNumber(field)) {
            numbers[field - 1] = fields.number();
          }
        }
      }
    } catch (ProtobufFormatException e) {
      throw new IOException("a record of etcd's log cannot be read: " + FailureText.of(e), e);
    }
    return numbers;
  }

  int checksum() {
    return checksum;
  }

  /** {@return where the record begins in the file, after its length; also if it is damaged} */
  int start() {
    return start;
  }

  /** {@return where the record claims to end} */
  long end() {
    return end;
  }

  int dataStart() {
    return dataStart;
  }

  int dataEnd() {
    return dataEnd;
  }

  private int length(long frame) throws IOException {
    long length = frame & LENGTH;
    if (length <= 0 || length > file.remaining()) {
      throw new IOException(
          "the file is not an etcd log: it has a record of %s bytes".formatted(length));
    }
    return (int) length;
  }

  /** The highest bit says that the three lowest of its byte count bytes of padding. */
  private static int padding(long frame) {
    return frame < 0 ? (int) (frame >>> 56) & 7 : 0;
  }

  private void read(ProtobufFields fields) {
    type = 0;
    data = null;
    checksum = 0;
    dataEnd = dataStart;
    while (fields.next()) {
      if (fields.isNumber(1)) {
        type = fields.number();
      } else if (fields.isNumber(2)) {
        checksum = (int) fields.number();
      } else if (fields.isBytes(3)) {
        dataStart = fields.start();
        dataEnd = dataStart + fields.length();
        data = fields.message();
      }
    }
  }
}
