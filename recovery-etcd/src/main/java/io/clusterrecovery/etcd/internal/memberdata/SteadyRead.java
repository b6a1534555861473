package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads a database that an etcd may write to. bbolt never changes a page in use, but it uses old
 * ones again after its next transactions, and each of these changes a meta page.
 */
final class SteadyRead {
  private SteadyRead() {}

  /** Reads something of a host. */
  @FunctionalInterface
  interface Reading<T> {
    T read() throws IOException;
  }

  /** Tries more than once: etcd that is being started writes to its database for a moment. */
  static <T> T repeated(int attempts, Reading<T> reading) throws IOException {
    IOException last = new IOException("the database was not read");
    for (int attempt = 0; attempt < attempts; attempt++) {
      try {
        return reading.read();
      } catch (IOException e) {
        if (provesDamage(e)) {
          throw e;
        }
        last = e;
      }
    }
    throw last;
  }

  /** {@return whether a read has found damage in a file that did not change meanwhile} */
  static boolean provesDamage(Exception failure) {
    return failure.getCause() instanceof BoltFormatException;
  }

  /**
   * Gives what was read of a file.
   *
   * @throws IOException if the file was written to meanwhile, or is damaged
   */
  static <T> T once(RemoteBlocks file, Reading<T> reading) throws IOException {
    try {
      T read = reading.read();
      requireUnchanged(file);
      return read;
    } catch (BoltFormatException e) {
      // Pages of two different transactions do not fit together, and prove no damage.
      requireUnchanged(file);
      throw new IOException(FailureText.of(e), e);
    }
  }

  private static void requireUnchanged(RemoteBlocks file) throws IOException {
    if (!Arrays.equals(file.first(), file.firstAgain())) {
      throw new IOException("etcd writes to the database at this moment");
    }
  }
}
