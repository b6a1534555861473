package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;

/** Fetches a file of etcd's log from a host into memory. */
final class LogCopy {
  /** etcd begins a new file after 64 MB ({@code SegmentSizeBytes}, server/storage/wal/wal.go). */
  private static final int MOST_MIB = 96;

  private LogCopy() {}

  /** Makes something small of a file's content. */
  @FunctionalInterface
  interface Reader<T> {
    T read(byte[] content) throws IOException;
  }

  /** Hosts are fetched at the same time, but only one file is in memory at a time. */
  static <T> T read(RemoteHost host, String path, Reader<T> reader) throws IOException {
    RemoteBlocks file = new RemoteBlocks(host, path);
    long size = file.size();
    require(size, path);
    try (HostCopy copy = HostCopy.of(host, path)) {
      require(Files.size(copy.file()), path);
      synchronized (LogCopy.class) {
        return reader.read(Files.readAllBytes(copy.file()));
      }
    } catch (RecoveryException e) {
      if (e.code() != Code.DIGEST_MISMATCH) {
        throw e;
      }
      return readWhileWritten(file, (int) size, reader);
    }
  }

  /**
   * An etcd without quorum writes its term to the log at each election, so a download never finds
   * the file unchanged. etcd only appends ({@code WAL.Save}, server/storage/wal/wal.go). So pieces
   * that are read from front to back give the log of some moment, at worst with a torn last record.
   */
  private static <T> T readWhileWritten(RemoteBlocks file, int size, Reader<T> reader)
      throws IOException {
    synchronized (LogCopy.class) {
      ByteBuffer content = ByteBuffer.allocate(size);
      file.read(0, content);
      return reader.read(content.array());
    }
  }

  private static void require(long size, String path) throws IOException {
    if (size > (long) MOST_MIB << 20) {
      throw new IOException(
          "%s has %s bytes, and the limit for such a file is %s MiB"
              .formatted(path, size, MOST_MIB));
    }
  }
}
