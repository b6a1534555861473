package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.BoltTree;
import io.clusterrecovery.etcd.internal.storage.SmallBucket;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** Walks every page of an etcd database, and reads what its buckets hold. */
final class SnapshotWalk {
  private static final String KEY = "key";
  private static final String MEMBERS = "members";
  private static final List<String> SMALL = List.of("meta", MEMBERS, "members_removed", "cluster");

  private final BoltFile file;
  private final BoltPages pages;
  private final CRC32C crc = new CRC32C();
  private final KeySpace keySpace;
  private final Map<String, SmallBucket> small = new HashMap<>();

  /** The result of the walk; {@link InspectedSnapshot} has the same. */
  record Walked(
      SnapshotContents contents,
      List<ClusterIdentity> clusters,
      ServingState serving,
      boolean votersKnown) {}

  private SnapshotWalk(BoltFile file, KubernetesTally.ObjectReader reader) {
    this.keySpace = new KeySpace(reader);
    this.file = file;
    this.pages = new BoltPages(file);
    SMALL.forEach(name -> small.put(name, new SmallBucket(name)));
  }

  static Walked of(BoltFile file, KubernetesTally.ObjectReader reader) throws IOException {
    return new SnapshotWalk(file, reader).walked();
  }

  private Walked walked() throws IOException {
    List<BoltBucket> buckets = BoltBucket.all(file, pages);
    BoltBucket keys = keys(buckets);
    for (BoltBucket bucket : buckets) {
      crc.update(bucket.name().getBytes(UTF_8));
      bucket.walk(pages, new Hashed(crc, visitor(bucket.name())));
    }
    pages.readFreelist();
    keySpace.seeRest(file, keys);
    ServingState serving = ServingState.of(buckets, file);
    StoredMembers members =
        StoredMembers.of(small(MEMBERS), small("members_removed"), small("meta"));
    return new Walked(
        contents(members, serving), keySpace.clusters(), serving, members.membership().isPresent());
  }

  private static BoltBucket keys(List<BoltBucket> buckets) {
    BoltBucket keys =
        BoltBucket.named(KEY, buckets)
            .orElseThrow(() ->
                new BoltFormatException(
                    Code.SNAPSHOT_NOT_ETCD,
                    "it is a database, but not of etcd: it has no bucket 'key'"));
    if (BoltBucket.named(MEMBERS, buckets).isEmpty()) {
      throw BoltFormatException.corrupt("it has no bucket 'members'");
    }
    return keys;
  }

  private BoltTree.Visitor visitor(String bucket) {
    if (bucket.equals(KEY)) {
      return keySpace::see;
    }
    SmallBucket kept = small.get(bucket);
    return kept == null ? (page, at, key, value) -> {} : kept;
  }

  private SnapshotContents contents(StoredMembers members, ServingState serving) {
    SmallBucket meta = small("meta");
    return new SnapshotContents(
        serving.databaseSize(),
        Long.toHexString(crc.getValue()),
        keySpace.revision(),
        keySpace.keys(),
        Math.max(meta.number("scheduledCompactRev"), meta.number("finishedCompactRev")),
        keySpace.raised(),
        meta.number("consistent_index"),
        meta.number("term"),
        meta.text("storageVersion"),
        small("cluster").text("clusterVersion"),
        members.members(),
        List.copyOf(small("members_removed").entries().keySet()),
        serving.alarms(),
        keySpace.kubernetes());
  }

  private SmallBucket small(String name) {
    return requireNonNull(small.get(name));
  }

  /** Hashes keys and values of whole pages: bbolt packs them one after the other. */
  private record Hashed(CRC32C crc, BoltTree.Visitor visitor) implements BoltTree.Visitor {
    @Override
    public void leaf(ByteBuffer page, int from, int to) {
      crc.update(page.slice(from, to - from));
    }

    @Override
    public void entry(ByteBuffer page, int keyAt, int keySize, int valueSize) throws IOException {
      visitor.entry(page, keyAt, keySize, valueSize);
    }
  }
}
