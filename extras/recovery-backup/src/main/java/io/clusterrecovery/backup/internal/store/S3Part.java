package io.clusterrecovery.backup.internal.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.utils.Md5Utils;

/** The buffer for one request of an upload. It grows to its limit, and is then used again. */
final class S3Part {
  static final int LIMIT = 8 << 20;
  private static final int SMALL = 64 << 10;

  private byte[] bytes = new byte[0];
  private int length;

  /** {@return how many of the bytes had room} */
  int append(byte[] source, int offset, int count) {
    int taken = Math.min(count, LIMIT - length);
    if (length + taken > bytes.length) {
      bytes = Arrays.copyOf(bytes, length + taken <= SMALL ? SMALL : LIMIT);
    }
    System.arraycopy(source, offset, bytes, length, taken);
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
    return new ByteArrayInputStream(bytes, 0, length);
  }
}
