package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.ObjectChange.What;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes in a database since a revision, read from the end of its tree: etcd's revisions are
 * in order there, and each tells the one that created its key ({@code server/storage/mvcc}).
 *
 * <p>A compaction leaves only the newest revision of each key, and nothing of a deleted one. So
 * deletions up to the compacted revision are unknown; and an object that was deleted and created
 * again looks like a new one.
 */
public final class RecentChanges implements BoltTree.Visitor {
  /** Some hundred objects, about a second; those that were left alone the longest come first. */
  private static final long MOST_BYTES = 1 << 20;

  private static final int LONGEST_NAME = 1000;

  private final long since;
  private final long compacted;
  private final KubernetesTally kubernetes = new KubernetesTally();
  private final Map<String, Fate> keys = new HashMap<>();
  private @Nullable StoredRevision lastBefore;
  private long bytes;
  private boolean raised;

  /** Whether a key was there at the revision, and whether it is now. */
  private record Fate(boolean before, boolean now) {
    Optional<What> what() {
      if (before) {
        return Optional.of(now ? What.CHANGED : What.DELETED);
      }
      return now ? Optional.of(What.CREATED) : Optional.empty();
    }
  }

  public RecentChanges(long since, long compacted) {
    this.since = since;
    this.compacted = compacted;
  }

  /** Past the limit nothing counts, so that the same data always gives the same. */
  @Override
  public void entry(ByteBuffer page, int keyAt, int keySize, int valueSize) {
    long main = KeyRevision.main(page, keyAt, keySize);
    if (main <= since) {
      lastBefore = StoredRevision.of(page, keyAt, keySize, valueSize);
    } else if (!done()) {
      bytes += keySize + valueSize;
      boolean deletes = KeyRevision.deletes(page, keyAt, keySize);
      see(page, StoredKey.read(page, keyAt + keySize, valueSize), deletes, main);
    }
  }

  private void see(ByteBuffer page, StoredKey stored, boolean deletes, long main) {
    if (stored.keySize() == 0) {
      raised = true;
    } else if (!deletes || main > compacted) {
      kubernetes.see(page, stored);
      byte[] name = new byte[Math.min(stored.keySize(), LONGEST_NAME)];
      page.get(stored.keyAt(), name);
      keys.merge(
          new String(name, UTF_8),
          new Fate(deletes || stored.created() <= since, !deletes),
          (first, last) -> new Fate(first.before, last.now));
    }
  }

  @Override
  public boolean skipsBefore(ByteBuffer page, int keyAt, int keySize) {
    return KeyRevision.main(page, keyAt, keySize) <= since;
  }

  @Override
  public boolean done() {
    return bytes >= MOST_BYTES;
  }

  /** {@return whether all were read; if not, there are more} */
  public boolean whole() {
    return !done();
  }

  /** {@return whether each deletion is known} */
  public boolean tellsDeletions() {
    return compacted <= since;
  }

  /** {@return the newest time in them, if any can be read} */
  public Optional<Instant> newest() {
    return kubernetes.newest();
  }

  /**
   * {@return the objects, in no order}
   *
   * @param prefix where the API server keeps its objects; empty if that is unknown
   */
  public List<ObjectChange> objects(String prefix) {
    return keys.entrySet().stream()
        .flatMap(key -> {
          ObjectKey object = ObjectKey.of(key.getKey(), prefix);
          return key.getValue().what().stream()
              .map(what -> new ObjectChange(object.kind(), object.name(), what));
        })
        .toList();
  }

  /**
   * {@return whether this database and a snapshot of that revision have the same history} Each
   * restore gives the same numbers anew, so the newest revision that should be in both is compared.
   *
   * @throws IOException if the snapshot cannot be read any more
   */
  public boolean follow(Snapshot snapshot) throws IOException {
    StoredRevision shared = lastBefore;
    if (since == 0 || shared == null) {
      return since == 0;
    }
    try (SnapshotKeys keysThere = SnapshotKeys.open(snapshot)) {
      boolean mayLackSome = raised && shared.main() < since;
      return !mayLackSome && keysThere.holds(shared);
    } catch (BoltFormatException e) {
      throw new IOException(FailureText.of(e), e);
    }
  }
}
