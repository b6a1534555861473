package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.internal.storage.BoltTree;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Looks for identity and age in the objects, as they come by in the order of their revisions. */
public final class KubernetesTally {
  private static final byte[] KUBE_SYSTEM = "/namespaces/kube-system".getBytes(US_ASCII);
  private static final String NAMESPACE = "v1 Namespace";
  private static final int LONGEST_PREFIX = 256;

  /** The year 10000: what is later is no time. */
  private static final long END_OF_TIME = 253_402_300_800L;

  /** So that a file cannot make the list grow for ever; two or three clusters share an etcd. */
  private static final int MOST_CLUSTERS = 100;

  /** Some hundred pages, which may be all over a large file. */
  private static final long MOST_BYTES = 256 << 10;

  /** By prefix, since several clusters can share an etcd. */
  private final Map<String, ClusterIdentity> clusters = new TreeMap<>();

  private long newest;

  /** One of the two ways to take a revision: {@link #see} or {@link #seeIdentity}. */
  interface ObjectReader {
    void read(KubernetesTally tally, ByteBuffer page, StoredKey stored);
  }

  /** Reads only the object that identifies a cluster, and leaves the age unknown. */
  void seeIdentity(ByteBuffer page, StoredKey stored) {
    int prefix = stored.keySize() - KUBE_SYSTEM.length;
    if (stored.keyEndsWith(page, KUBE_SYSTEM) && prefix <= LONGEST_PREFIX) {
      identify(
          prefix(page, stored.keyAt(), prefix),
          stored,
          KubernetesObject.read(page, stored.valueAt(), stored.valueSize()));
    }
  }

  void see(ByteBuffer page, StoredKey stored) {
    KubernetesObject object = KubernetesObject.read(page, stored.valueAt(), stored.valueSize());
    if (object.newest() > newest && object.newest() < END_OF_TIME) {
      newest = object.newest();
    }
    seeIdentity(page, stored);
  }

  /** {@return the cluster whose namespace kube-system is this value, if the value can be read} */
  public static Optional<ClusterIdentity> identity(String prefix, byte[] value) {
    return Optional.of(KubernetesObject.read(ByteBuffer.wrap(value), 0, value.length))
        .filter(object -> object.kind().equals(NAMESPACE))
        .map(object -> new ClusterIdentity(prefix, object.uid()));
  }

  /** The shortest prefix counts, should there be another's namespaces below it. */
  public Optional<ClusterIdentity> identity() {
    return clusters.values().stream().min(Comparator.comparingInt(c -> c.prefix().length()));
  }

  /** All that share the etcd; what is below another's prefix belongs to that one. */
  List<ClusterIdentity> clusters() {
    return clusters.values().stream()
        .filter(c -> clusters.keySet().stream().noneMatch(p -> c.prefix().startsWith(p + "/")))
        .toList();
  }

  /**
   * Looks at revisions, oldest first, until a cluster is known: its namespace is as old as it is,
   * unless somebody has changed it later. Gives up after {@value #MOST_BYTES} bytes.
   */
  public BoltTree.Visitor untilIdentified() {
    return new BoltTree.Visitor() {
      private long bytes;

      @Override
      public void entry(ByteBuffer page, int keyAt, int keySize, int valueSize) {
        bytes += keySize + valueSize;
        see(page, StoredKey.read(page, keyAt + keySize, valueSize));
      }

      @Override
      public boolean done() {
        return !clusters.isEmpty() || bytes > MOST_BYTES;
      }
    };
  }

  KubernetesContents contents(List<EncryptedBy> encryption) {
    return new KubernetesContents(identity(), newest(), encryption);
  }

  public Optional<Instant> newest() {
    return newest == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(newest));
  }

  /** A revision without a value deletes the namespace, and with it the cluster. */
  private void identify(String prefix, StoredKey stored, KubernetesObject object) {
    if (stored.valueSize() == 0) {
      clusters.remove(prefix);
    } else if (object.kind().equals(NAMESPACE) && clusters.size() < MOST_CLUSTERS) {
      clusters.put(prefix, new ClusterIdentity(prefix, object.uid()));
    }
  }

  private static String prefix(ByteBuffer page, int at, int length) {
    byte[] bytes = new byte[length];
    page.get(at, bytes);
    return new String(bytes, UTF_8);
  }
}
