package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.Code;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.BoltTree;
import io.clusterrecovery.etcd.internal.storage.LocalBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/** The keys of a snapshot that was inspected before, gone over as often as need be. */
final class SnapshotKeys implements AutoCloseable {
  /** A page with its overflow has at most 32 MiB. The other bits address 256 GiB. */
  private static final int SIZE_BITS = 26;

  private final FileChannel channel;
  private final BoltFile file;
  private final BoltBucket keys;

  /** Is given each revision, in order. */
  @FunctionalInterface
  interface Visitor {
    void revision(ByteBuffer page, StoredKey key, boolean deletes);
  }

  private SnapshotKeys(FileChannel channel, BoltFile file, BoltBucket keys) {
    this.channel = channel;
    this.file = file;
    this.keys = keys;
  }

  static SnapshotKeys open(Snapshot snapshot) throws IOException {
    FileChannel channel = FileChannel.open(snapshot.file(), StandardOpenOption.READ);
    try {
      BoltFile file = BoltFile.open(new LocalBytes(channel), channel.size());
      BoltBucket keys =
          BoltBucket.named("key", BoltBucket.all(file, new BoltPages(file)))
              .orElseThrow(
                  () -> new BoltFormatException(Code.SNAPSHOT_NOT_ETCD, "it has no bucket 'key'"));
      return new SnapshotKeys(channel, file, keys);
    } catch (IOException | BoltFormatException e) {
      channel.close();
      throw e;
    }
  }

  void forEach(Visitor visitor) throws IOException {
    keys.walk(
        new BoltPages(file),
        (page, keyAt, keySize, valueSize) -> {
          StoredKey key = StoredKey.read(page, keyAt + keySize, valueSize);
          if (key.keySize() > 0) {
            visitor.revision(page, key, KeyRevision.deletes(page, keyAt, keySize));
          }
        });
  }

  /** {@return position and size of a part of a visited page, as one number for {@link #read}} */
  long extent(ByteBuffer page, int at, int size) {
    // A page begins with its id, unless the bucket is inline.
    long start = keys.root() == 0 ? keys.inlineAt() : page.getLong(0) * file.meta().pageSize();
    return ((start + at) << SIZE_BITS) | size;
  }

  /** {@return where an extent begins in the file} */
  static long positionOf(long extent) {
    return extent >>> SIZE_BITS;
  }

  /** {@return a copy of the bytes of an extent} */
  byte[] read(long extent) throws IOException {
    long position = positionOf(extent);
    byte[] bytes = new byte[(int) (extent - (position << SIZE_BITS))];
    new LocalBytes(channel).read(position, ByteBuffer.wrap(bytes));
    return bytes;
  }

  /** Whether a revision is there, with the same content. */
  boolean holds(StoredRevision wanted) throws IOException {
    boolean[] found = new boolean[1];
    keys.walk(
        new BoltPages(file),
        new BoltTree.Visitor() {
          private boolean passed;

          @Override
          public void entry(ByteBuffer page, int keyAt, int keySize, int valueSize) {
            found[0] |= StoredRevision.of(page, keyAt, keySize, valueSize).equals(wanted);
            passed |= KeyRevision.main(page, keyAt, keySize) > wanted.main();
          }

          @Override
          public boolean skipsBefore(ByteBuffer page, int keyAt, int keySize) {
            return KeyRevision.main(page, keyAt, keySize) < wanted.main();
          }

          @Override
          public boolean done() {
            return passed;
          }
        });
    return found[0];
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
