package io.clusterrecovery.backup.internal.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.utils.Md5Utils;

/** The buffer for one request of an upload. It grows to its limit, and is then used again. */
final class S3Part {
  static final int LIMIT = 8 << 20;

  /** Small blocks, because a small heap may have no room for a part in one piece. */
  private static final int BLOCK = 128 << 10;

  private final List<byte[]> blocks = new ArrayList<>();
  private int length;

  /** {@return how many of the bytes were taken} The part must not be full. */
  int append(byte[] source, int offset, int count) {
    if (length == blocks.size() * BLOCK) {
      blocks.add(new byte[BLOCK]);
    }
    int taken = Math.min(count, BLOCK - length % BLOCK);
    System.arraycopy(source, offset, blocks.get(length / BLOCK), length % BLOCK, taken);
    length += taken;
    return taken;
  }

  boolean isFull() {
    return length == LIMIT;
  }

  void clear() {
    length = 0;
  }

  byte[] md5() {
    try {
      return Md5Utils.computeMD5Hash(content());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Unlike {@code RequestBody.fromBytes}, this makes no copy. */
  RequestBody body() {
    return RequestBody.fromContentProvider(this::content, length, "application/octet-stream");
  }

  private InputStream content() {
    List<InputStream> filled = new ArrayList<>();
    for (int at = 0; at < length; at += BLOCK) {
      filled.add(new ByteArrayInputStream(blocks.get(at / BLOCK), 0, Math.min(BLOCK, length - at)));
    }
    return new SequenceInputStream(Collections.enumeration(filled));
  }
}
