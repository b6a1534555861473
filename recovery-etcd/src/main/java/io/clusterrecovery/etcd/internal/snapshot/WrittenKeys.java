package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.etcd.internal.storage.BoltTree;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Collects the wanted keys that were written or deleted after a revision, a hundred at most. Other
 * keys do not count, so the leases of a large cluster cannot hide a write.
 */
public final class WrittenKeys implements BoltTree.Visitor {
  private static final int MOST = 100;
  private static final int LONGEST = 1000;

  private final long since;
  private final Predicate<String> wanted;
  private final Set<String> keys = new TreeSet<>();

  public WrittenKeys(long since, Predicate<String> wanted) {
    this.since = since;
    this.wanted = wanted;
  }

  /** {@return their names} */
  public Set<String> keys() {
    return keys;
  }

  @Override
  public void entry(ByteBuffer page, int keyAt, int keySize, int valueSize) {
    if (KeyRevision.main(page, keyAt, keySize) > since) {
      StoredKey stored = StoredKey.read(page, keyAt + keySize, valueSize);
      byte[] name = new byte[Math.min(stored.keySize(), LONGEST)];
      page.get(stored.keyAt(), name);
      String key = new String(name, UTF_8);
      if (wanted.test(key)) {
        keys.add(key);
      }
    }
  }

  @Override
  public boolean skipsBefore(ByteBuffer page, int keyAt, int keySize) {
    return KeyRevision.main(page, keyAt, keySize) <= since;
  }

  @Override
  public boolean done() {
    return keys.size() >= MOST;
  }
}
