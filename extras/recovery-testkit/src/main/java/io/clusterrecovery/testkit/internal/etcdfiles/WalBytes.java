package io.clusterrecovery.testkit.internal.etcdfiles;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** Files of etcd's write-ahead log, byte by byte. */
public final class WalBytes {
  private WalBytes() {}

  /** A message whose fields, from 1 on, are these numbers. */
  public static byte[] numbers(long... values) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < values.length; i++) {
      number(bytes, i + 1, values[i]);
    }
    return bytes.toByteArray();
  }

  /** An entry whose request puts a key of a few letters, or only reads it. */
  public static byte[] entry(long term, long index, String key, boolean puts) {
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    entry.writeBytes(numbers(0, term, index));
    int length = key.length();
    for (int value :
        new int[] {
          4 << 3 | 2, length + 4, (puts ? 4 : 3) << 3 | 2, length + 2, 1 << 3 | 2, length
        }) {
      entry.write(value);
    }
    entry.writeBytes(key.getBytes(UTF_8));
    return entry.toByteArray();
  }

  public static byte[] record(int type, byte[] data) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    number(bytes, 1, type);
    number(bytes, 2, 7);
    if (data.length > 0) {
      bytes.write(3 << 3 | 2);
      bytes.write(data.length);
      bytes.writeBytes(data);
    }
    return bytes.toByteArray();
  }

  /**
   * {@return a file of records with their running checksums; each record is a type and its data}
   */
  public static byte[] checked(List<Map.Entry<Integer, byte[]>> records) {
    CRC32C crc = new CRC32C();
    List<byte[]> framed = new ArrayList<>();
    for (Map.Entry<Integer, byte[]> record : records) {
      crc.update(record.getValue());
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      number(bytes, 1, record.getKey());
      number(bytes, 2, crc.getValue());
      // The length of field 3, whose wire type is 2.
      ByteArrayOutputStream length = new ByteArrayOutputStream();
      number(length, 3, record.getValue().length);
      byte[] head = length.toByteArray();
      head[0] |= 2;
      bytes.writeBytes(head);
      bytes.writeBytes(record.getValue());
      framed.add(
          ByteBuffer.allocate(Long.BYTES + bytes.size())
              .order(ByteOrder.LITTLE_ENDIAN)
              .putLong(bytes.size())
              .put(bytes.toByteArray())
              .array());
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    framed.forEach(file::writeBytes);
    file.writeBytes(new byte[1024]);
    return file.toByteArray();
  }

  /** Each record is padded to eight bytes, which its length tells. */
  public static byte[] file(byte[]... records) {
    ByteBuffer file = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
    for (byte[] each : records) {
      int padding = (8 - each.length % 8) % 8;
      long frame = each.length;
      if (padding > 0) {
        frame |= (long) (0x80 | padding) << 56;
      }
      file.putLong(frame).put(each).put(new byte[padding]);
    }
    return java.util.Arrays.copyOf(file.array(), file.position());
  }

  private static void number(ByteArrayOutputStream bytes, int field, long value) {
    bytes.write(field << 3);
    long left = value;
    while ((left & ~0x7fL) != 0) {
      bytes.write((int) ((left & 0x7f) | 0x80));
      left >>>= 7;
    }
    bytes.write((int) left);
  }
}
