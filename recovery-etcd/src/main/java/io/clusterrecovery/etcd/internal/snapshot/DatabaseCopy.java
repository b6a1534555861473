package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.Code;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes a database from a stream to a file, as far as its header and the free space allow. */
final class DatabaseCopy {
  /**
   * A copy of {@code member/snap/db} is longer than its pages: bbolt extends the file by up to
   * {@code AllocSize}, 16 MiB ({@code DB.grow} in db.go). It does so before it writes the meta page
   * ({@code Tx.Commit} in tx.go), so 32 MiB more allow for a transaction that was not committed.
   */
  private static final long BEYOND_PAGES = 48L << 20;

  /** Other programs need the disk too. */
  private static final long KEPT_FREE = 16L << 20;

  private DatabaseCopy() {}

  static void write(InputStream content, Path target) throws IOException {
    byte[] head = content.readNBytes(BoltFile.HEAD);
    try (FileChannel file =
            FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        OutputStream out = Channels.newOutputStream(file)) {
      out.write(head);
      long declared;
      try {
        declared = BoltFile.declaredSize(head);
      } catch (BoltFormatException damaged) {
        // The inspection finds the same damage in the head alone, and names it.
        return;
      }
      long room = Math.max(0, Files.getFileStore(target).getUsableSpace() - KEPT_FREE);
      requireRoom(declared, room, target);
      byte[] buffer = new byte[64 << 10];
      long size = head.length;
      for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
        size += count;
        requireDeclared(size, declared);
        requireRoom(size, room, target);
        out.write(buffer, 0, count);
      }
    }
  }

  private static void requireDeclared(long size, long declared) throws OverLimitException {
    if (size > declared + BEYOND_PAGES) {
      throw new OverLimitException(
          "has a database of %s bytes in it, and more than %s MiB of other bytes after its end"
              .formatted(declared, BEYOND_PAGES >> 20));
    }
  }

  private static void requireRoom(long size, long room, Path target) throws OverLimitException {
    if (size > room) {
      throw new OverLimitException(
          Code.DISK_FULL,
          "needs %s bytes when unpacked, but %s has room for %s"
              .formatted(size, target.resolveSibling("..").normalize(), room));
    }
  }
}
