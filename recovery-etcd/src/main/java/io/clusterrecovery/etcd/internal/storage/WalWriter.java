package io.clusterrecovery.etcd.internal.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.etcd.internal.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes records of etcd's write-ahead log, for a copy of the data that no etcd has open. Not
 * thread-safe.
 *
 * <p>The frames and their running checksum are those of etcd's server/storage/wal/encoder.go, the
 * records those of walpb/record.proto, and entries, state and changes of members those of
 * raftpb/raft.proto in its raft. None of them differs from etcd 3.4 to 3.7.
 */
public final class WalWriter {
  // Types of raftpb.ConfChange.
  private static final int ADD_VOTER = 0;
  private static final int REMOVE = 1;
  private static final int UPDATE = 2;
  private static final int ADD_LEARNER = 3;

  private static final int CHANGES_MEMBERS = 1;

  /** The peer URL of a member that is added only for the record. */
  private static final List<String> NOWHERE = List.of("http://127.0.0.1:1");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final int offset;
  private int checksum;
  private long term;
  private long vote;
  private long index;

  /** The bytes that take the place of all from an offset on. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Patch(int offset, byte[] bytes) {}

  private WalWriter(WalEnd end, int offset, int checksum) {
    this.offset = offset;
    this.checksum = checksum;
    this.term = end.term();
    this.vote = end.vote();
    this.index = end.last().index();
  }

  /** {@return a writer that goes on after the last whole record, in the place of a torn one} */
  public static WalWriter after(WalEnd end) {
    return new WalWriter(end, end.offset(), end.checksum());
  }

  /**
   * {@return a writer that has written a log's only file again, for another cluster}
   *
   * @throws IOException if the file is damaged
   */
  public static WalWriter forCluster(String clusterId, byte[] file) throws IOException {
    WalEnd end = WalEnd.of("", file);
    WalWriter writer = new WalWriter(end, 0, 0);
    WalRecords records = new WalRecords(ByteBuffer.wrap(file, 0, end.offset()));
    while (records.next()) {
      writer.write(
          (int) records.type(),
          records.type() == WalRecords.METADATA
              ? numbers(records.numbers(1)[0], id(clusterId))
              : Arrays.copyOfRange(file, records.dataStart(), records.dataEnd()));
    }
    return writer;
  }

  /** Goes on in a later term, unless the log has reached it. */
  public WalWriter inTerm(long later) {
    if (later > term) {
      term = later;
      vote = 0;
    }
    return this;
  }

  /** Adds a voter that never starts. */
  public WalWriter addVoter(String member) {
    return change(ADD_VOTER, member, describe(member, NOWHERE, false));
  }

  public WalWriter remove(String member) {
    return change(REMOVE, member, new byte[0]);
  }

  /**
   * Makes an id known as removed. etcd removes only a member that it has ({@code
   * ValidateConfigurationChange}), and a learner does not count for quorum meanwhile.
   */
  public WalWriter markRemoved(String member) {
    return change(ADD_LEARNER, member, describe(member, NOWHERE, true)).remove(member);
  }

  public WalWriter setPeerUrl(String member, URI peerUrl) {
    return change(UPDATE, member, describe(member, List.of(peerUrl.toString()), false));
  }

  /** {@return all that was written, and a state in which each entry of the log is committed} */
  public Patch commit() {
    write(WalRecords.STATE, numbers(term, vote, index));
    return new Patch(offset, written.toByteArray());
  }

  private WalWriter change(int type, String member, byte[] context) {
    byte[] change = withBytes(numbers(0, type, id(member)), 4, context);
    write(WalRecords.ENTRY, withBytes(numbers(CHANGES_MEMBERS, term, ++index), 4, change));
    return this;
  }

  /** {@code Member} in etcd's server/etcdserver/api/membership/member.go. */
  private static byte[] describe(String member, List<String> peerUrls, boolean learner) {
    Map<String, Object> fields =
        Map.of("id", new BigInteger(member, 16), "peerURLs", peerUrls, "isLearner", learner);
    return JsonText.of(JSON, new TreeMap<>(fields)).getBytes(UTF_8);
  }

  private static long id(String hexadecimal) {
    return Long.parseUnsignedLong(hexadecimal, 16);
  }

  private void write(int type, byte[] data) {
    checksum = WalCheck.update(checksum, data, 0, data.length);
    byte[] record = withBytes(numbers(type, Integer.toUnsignedLong(checksum)), 3, data);
    int padding = -record.length & (Long.BYTES - 1);
    long frame = record.length | (padding == 0 ? 0 : (0x80L | padding) << 56);
    written.writeBytes(
        ByteBuffer.allocate(Long.BYTES + record.length + padding)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putLong(frame)
            .put(record)
            .array());
  }

  /** {@return a protobuf message whose fields, from 1 on, are these numbers} */
  private static byte[] numbers(long... values) {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    for (int i = 0; i < values.length; i++) {
      writeVarint((i + 1L) << 3, message);
      writeVarint(values[i], message);
    }
    return message.toByteArray();
  }

  private static byte[] withBytes(byte[] fields, int field, byte[] value) {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(fields);
    if (value.length > 0) {
      writeVarint(field * 8L + 2, message);
      writeVarint(value.length, message);
      message.writeBytes(value);
    }
    return message.toByteArray();
  }

  private static void writeVarint(long value, ByteArrayOutputStream to) {
    long left = value;
    for (; (left & ~0x7fL) != 0; left >>>= 7) {
      to.write((int) (left & 0x7f) | 0x80);
    }
    to.write((int) left);
  }
}
