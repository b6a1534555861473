package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the Nodes of a snapshot. */
public final class StoredNodes {
  private static final Pattern ROLE =
      Pattern.compile("node-role\\.kubernetes\\.io/(control-plane|master)");

  private StoredNodes() {}

  /** A Node: the revision that created it, and whether it has a master's role. */
  public record Node(long created, boolean master) {}

  /** {@return the beginning of the Nodes' keys} See {@link ObjectKey}. */
  public static String folderOf(ClusterIdentity cluster) {
    return cluster.prefix() + "/minions/";
  }

  /** {@return the Nodes by name} */
  public static Map<String, Node> read(Snapshot snapshot, String folder) throws IOException {
    byte[] start = folder.getBytes(UTF_8);
    Map<String, Node> nodes = new HashMap<>();
    try (SnapshotKeys keys = SnapshotKeys.open(snapshot)) {
      keys.forEach((page, stored, deletes) -> {
        if (KubernetesObject.startsWith(page, stored.keyAt(), stored.keySize(), start)) {
          String name =
              new String(
                  copy(page, stored.keyAt() + start.length, stored.keySize() - start.length),
                  UTF_8);
          if (deletes) {
            nodes.remove(name);
          } else {
            nodes.put(
                name,
                new Node(
                    stored.created(), isMaster(copy(page, stored.valueAt(), stored.valueSize()))));
          }
        }
      });
    } catch (BoltFormatException e) {
      throw new IOException(FailureText.of(e), e);
    }
    return nodes;
  }

  /**
   * {@return whether a stored Node has a master's label or taint} An encrypted one shows neither.
   */
  public static boolean isMaster(byte[] value) {
    return ROLE.matcher(new String(value, ISO_8859_1)).find();
  }

  private static byte[] copy(ByteBuffer page, int at, int size) {
    byte[] bytes = new byte[size];
    page.get(at, bytes);
    return bytes;
  }
}
