package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.etcd.internal.storage.LocalBytes;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The last value of each key that has changed since a snapshot. Periods come the newest first, so
 * each value is written to a file once at most. Only the keys stay in memory. Not thread-safe.
 */
public final class LastValues implements AutoCloseable {
  private final long since;
  private final FileChannel spool;
  private final Set<ByteBuffer> keys = new HashSet<>();
  private final Map<Long, Long> leases = new HashMap<>();
  private final Map<Long, Long> overlap = new HashMap<>();
  private final Deque<Block> oldestFirst = new ArrayDeque<>();
  private long revision;

  /** The part of the file with one period's values. */
  private record Block(long start, int length) {}

  /** Is given the entries for etcd's bucket {@code key}. */
  @FunctionalInterface
  interface Visitor {
    void entry(ByteBuffer key, ByteBuffer value) throws IOException;
  }

  /**
   * Begins without a change.
   *
   * @param since the snapshot's revision
   * @param file a new file in a private folder; it goes when this is closed
   */
  public LastValues(long since, Path file) throws IOException {
    this.since = since;
    this.revision = since;
    this.spool =
        FileChannel.open(
            file,
            Set.of(
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE),
            OwnerOnly.file(file));
  }

  /**
   * Adds the whole revisions before all that were added so far.
   *
   * @param changes in etcd's order
   * @param seconds the time to live of each lease that they name
   */
  public void addEarlier(List<KeyChange> changes, Map<Long, Long> seconds) throws IOException {
    BitSet kept = new BitSet();
    for (int i = changes.size() - 1; i >= 0; i--) {
      KeyChange change = changes.get(i);
      revision = Math.max(revision, change.revision());
      if (change.revision() <= since) {
        overlap.put(change.fingerprint(), change.revision());
      } else if (isLastOfItsKey(change)) {
        // etcd and etcdutl take the revision from the last entry, so that stays if it deletes.
        kept.set(i, !change.deletes() || change.revision() == revision);
        if (change.lease() != 0) {
          leases.putIfAbsent(change.lease(), seconds.getOrDefault(change.lease(), 0L));
        }
      }
    }
    if (!kept.isEmpty()) {
      write(changes, kept);
    }
  }

  private boolean isLastOfItsKey(KeyChange change) {
    ByteBuffer key = change.key();
    return !keys.contains(key) && keys.add(ByteBuffer.allocate(key.remaining()).put(key).flip());
  }

  private void write(List<KeyChange> changes, BitSet kept) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream block = new DataOutputStream(bytes);
    long sub = 0;
    for (int i = 0; i < changes.size(); i++) {
      KeyChange change = changes.get(i);
      sub = i > 0 && changes.get(i - 1).revision() == change.revision() ? sub + 1 : 0;
      if (kept.get(i)) {
        byte[] key = KeyRevision.of(change.revision(), sub, change.deletes());
        block.writeInt(key.length);
        block.write(key);
        byte[] value = change.asStored();
        block.writeInt(value.length);
        block.write(value);
      }
    }
    oldestFirst.addFirst(new Block(spool.position(), bytes.size()));
    bytes.writeTo(Channels.newOutputStream(spool));
  }

  /** {@return the last revision} */
  long revision() {
    return revision;
  }

  boolean hasChanged(ByteBuffer key) {
    return keys.contains(key);
  }

  /** {@return the seconds of each lease that a last value has} */
  Map<Long, Long> leases() {
    return leases;
  }

  /** {@return the fingerprints of the changes that the snapshot must have too} */
  Set<Long> overlapAfter(long compacted) {
    return overlap.entrySet().stream()
        .filter(change -> change.getValue() > compacted)
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(HashSet::new));
  }

  void forEach(Visitor visitor) throws IOException {
    for (Block each : oldestFirst) {
      ByteBuffer block = ByteBuffer.allocate(each.length());
      new LocalBytes(spool).read(each.start(), block);
      for (block.flip(); block.hasRemaining(); ) {
        visitor.entry(next(block), next(block));
      }
    }
  }

  private static ByteBuffer next(ByteBuffer block) {
    int length = block.getInt();
    ByteBuffer part = block.slice(block.position(), length);
    block.position(block.position() + length);
    return part;
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }
}
