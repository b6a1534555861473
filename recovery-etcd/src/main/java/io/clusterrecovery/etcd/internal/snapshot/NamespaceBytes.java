package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.BoltSource;
import io.clusterrecovery.etcd.internal.storage.ProtobufFields;
import io.clusterrecovery.etcd.internal.storage.ProtobufFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the namespace kube-system from places in a database file where its key was found, without
 * the way to it through the tree: keys are in the order of their revisions there, so a namespace
 * that was changed late can be behind gigabytes of others. A place can be in a free page, with an
 * older revision of the namespace; the newest counts. Not thread-safe.
 */
public final class NamespaceBytes {
  /**
   * The end of the namespace's key, as printf takes it, with the tag of the field that comes after
   * the key.
   */
  public static final String WANTED = "/namespaces/kube-system\\020";

  private static final byte KEY_TAG = 0x0A;
  private static final int MODIFIED = 3;
  private static final int VALUE = 5;
  private static final int KUBE_SYSTEM = WANTED.indexOf('\\');

  /** Keys up to that length have their length in one byte. */
  private static final int LONGEST_KEY = 127;

  private static final int BEFORE = LONGEST_KEY + 2;
  private static final int AFTER = 1 << 16;

  private final NavigableMap<Long, ClusterIdentity> byRevision = new TreeMap<>();

  /**
   * Looks at a place where {@link #WANTED} was found.
   *
   * @param size how many bytes the file has
   */
  public void look(BoltSource file, long size, long place) throws IOException {
    int before = (int) Math.min(BEFORE, place);
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(before + AFTER, size - place + before));
    file.read(place - before, bytes);
    bytes.flip();
    for (int at = before; at > 1 && before - at + KUBE_SYSTEM <= LONGEST_KEY; at--) {
      if (bytes.get(at - 2) == KEY_TAG && bytes.get(at - 1) == before - at + KUBE_SYSTEM) {
        read(bytes, at - 2);
        return;
      }
    }
  }

  /** {@return the cluster of the newest revision} */
  public Optional<ClusterIdentity> identity() {
    return Optional.ofNullable(byRevision.lastEntry()).map(Map.Entry::getValue);
  }

  /** Skips bytes that were overwritten, and are no object any more. */
  private void read(ByteBuffer bytes, int from) {
    ProtobufFields fields = new ProtobufFields(bytes, from, bytes.limit());
    long revision = 0;
    try {
      while (fields.next()) {
        if (fields.isNumber(MODIFIED)) {
          revision = fields.number();
        } else if (fields.isBytes(VALUE)) {
          KubernetesTally tally = new KubernetesTally();
          tally.see(bytes, StoredKey.read(bytes, from, fields.start() + fields.length() - from));
          long found = revision;
          tally.identity().ifPresent(identity -> byRevision.put(found, identity));
          return;
        }
      }
    } catch (ProtobufFormatException | BoltFormatException e) {
      // Not a whole entry.
    }
  }
}
