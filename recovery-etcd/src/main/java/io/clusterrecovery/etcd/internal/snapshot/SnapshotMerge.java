package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.UnknownFieldSet;
import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltOutput;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.LocalBytes;
import io.clusterrecovery.etcd.internal.storage.SmallBucket;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes the snapshot of a later revision: an earlier one, with the last value of each key that has
 * changed since. No etcd replays anything, and the same input gives the same bytes.
 *
 * <p>The history between the two revisions is missing, so the result asks for a compaction, as
 * {@code etcdutl snapshot restore --mark-compacted} does. etcd carries that out when it starts
 * ({@code restore} in server/storage/mvcc/kvstore.go).
 */
public final class SnapshotMerge implements AutoCloseable {
  private static final String KEY = "key";
  private static final String LEASE = "lease";
  private static final String META = "meta";
  private static final String SCHEDULED = "scheduledCompactRev";

  private final FileChannel channel;
  private final BoltFile base;
  private final List<BoltBucket> buckets;
  private final long compacted;
  private long revision;

  private SnapshotMerge(FileChannel channel) throws IOException {
    this.channel = channel;
    this.base = BoltFile.open(new LocalBytes(channel), channel.size());
    this.buckets = BoltBucket.all(base, new BoltPages(base));
    SmallBucket meta = SmallBucket.in(META, buckets, base);
    this.compacted = Math.max(meta.number(SCHEDULED), meta.number("finishedCompactRev"));
    this.revision = Math.max(1, compacted);
    BoltBucket.named(KEY, buckets)
        .orElseThrow(() -> BoltFormatException.corrupt("it has no bucket 'key'"))
        .walkLast(
            new BoltPages(base),
            (page, at, keySize, valueSize) ->
                revision = Math.max(revision, KeyRevision.main(page, at, keySize)));
  }

  /**
   * {@return a merge on that snapshot} The caller has proven its checksum.
   *
   * @throws BoltFormatException here or later, if it is damaged
   */
  public static SnapshotMerge on(Path snapshot) throws IOException {
    FileChannel channel = FileChannel.open(snapshot);
    try {
      return new SnapshotMerge(channel);
    } catch (IOException | BoltFormatException e) {
      channel.close();
      throw e;
    }
  }

  /** {@return the revision of the earlier snapshot} */
  public long revision() {
    return revision;
  }

  /**
   * Writes a new file, unless the changes are of another history.
   *
   * @param raftIndex that of the last revision; sources of a restore are compared by it
   * @return false if the changes begin with revisions that the snapshot has with another content
   */
  public boolean write(LastValues changes, long raftIndex, Path to) throws IOException {
    Set<Long> unseen = changes.overlapAfter(compacted);
    Files.createFile(to, OwnerOnly.file(to));
    try (FileChannel file = FileChannel.open(to, StandardOpenOption.WRITE)) {
      BoltOutput out = new BoltOutput(file, base.meta().pageSize());
      for (BoltBucket bucket : buckets) {
        out.bucket(
            bucket.name(),
            into -> {
              switch (bucket.name()) {
                case KEY -> writeKeys(bucket, changes, unseen, into);
                case LEASE -> copy(bucket, leases(changes), into);
                case META -> copy(bucket, position(changes.revision(), raftIndex), into);
                default -> copy(bucket, Map.of(), into);
              }
            });
      }
      out.finish();
    }
    if (!unseen.isEmpty()) {
      Files.delete(to);
      return false;
    }
    SnapshotCopy.appendChecksum(to);
    return true;
  }

  private void writeKeys(BoltBucket old, LastValues changes, Set<Long> unseen, BoltOutput.Tree into)
      throws IOException {
    old.walk(
        new BoltPages(base),
        (page, at, keySize, valueSize) -> {
          StoredKey stored = StoredKey.read(page, at + keySize, valueSize);
          if (!unseen.isEmpty()) {
            unseen.remove(KeyChange.fingerprint(KeyRevision.main(page, at, keySize), page, stored));
          }
          if (!changes.hasChanged(page.slice(stored.keyAt(), stored.keySize()))) {
            into.add(page.slice(at, keySize), page.slice(at + keySize, valueSize));
          }
        });
    changes.forEach(into::add);
  }

  /**
   * A key whose lease is not in this bucket would never expire: etcd only logs "failed to attach a
   * lease". The value is a {@code leasepb.Lease} (server/lease/leasepb/lease.proto).
   */
  private static Map<ByteBuffer, ByteBuffer> leases(LastValues changes) {
    Map<ByteBuffer, ByteBuffer> entries = new HashMap<>();
    changes
        .leases()
        .forEach((id, seconds) -> entries.put(number(id), ByteBuffer.wrap(lease(id, seconds))));
    return entries;
  }

  private static byte[] lease(long id, long seconds) {
    return UnknownFieldSet.newBuilder()
        .addField(1, UnknownFieldSet.Field.newBuilder().addVarint(id).build())
        .addField(2, UnknownFieldSet.Field.newBuilder().addVarint(seconds).build())
        .build()
        .toByteArray();
  }

  private static Map<ByteBuffer, ByteBuffer> position(long revision, long raftIndex) {
    return Map.of(
        UTF_8.encode(SCHEDULED), ByteBuffer.wrap(KeyRevision.of(revision, 0, false)),
        UTF_8.encode("consistent_index"), number(raftIndex));
  }

  private static ByteBuffer number(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(0, value);
  }

  /** Copies a bucket, with further entries in place of those that have their keys. */
  private void copy(BoltBucket old, Map<ByteBuffer, ByteBuffer> further, BoltOutput.Tree into)
      throws IOException {
    NavigableMap<ByteBuffer, ByteBuffer> rest = new TreeMap<>(SnapshotMerge::compare);
    rest.putAll(further);
    old.walk(
        new BoltPages(base),
        (page, at, keySize, valueSize) -> {
          ByteBuffer key = page.slice(at, keySize);
          rest.putIfAbsent(key, page.slice(at + keySize, valueSize));
          drain(rest.headMap(key, true), into);
        });
    drain(rest, into);
  }

  private static void drain(Map<ByteBuffer, ByteBuffer> entries, BoltOutput.Tree into)
      throws IOException {
    for (Map.Entry<ByteBuffer, ByteBuffer> entry : entries.entrySet()) {
      into.add(entry.getKey(), entry.getValue());
    }
    entries.clear();
  }

  /** bbolt orders bytes without a sign, and {@link ByteBuffer#compareTo} with one. */
  private static int compare(ByteBuffer one, ByteBuffer other) {
    int at = one.mismatch(other);
    return at < 0 || at == Math.min(one.remaining(), other.remaining())
        ? Integer.compare(one.remaining(), other.remaining())
        : Byte.compareUnsigned(one.get(at), other.get(at));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
