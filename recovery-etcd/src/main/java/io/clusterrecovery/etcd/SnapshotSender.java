package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdClient.SentSnapshot;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.SnapshotSaving;
import io.clusterrecovery.etcd.internal.snapshot.KubernetesTally;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * A member of etcd that can send a snapshot as a stream, with the state in which it was found.
 * Nothing is written to a disk. Immutable and thread-safe; each call opens and closes its own
 * connection.
 */
public final class SnapshotSender {
  private final EtcdEndpoints etcd;
  private final EndpointStatus status;
  private final boolean current;

  /** Takes a snapshot while it arrives. */
  @FunctionalInterface
  public interface Receiver {
    /**
     * Reads the snapshot. Its last 32 bytes are the SHA-256 of the others; the receiver checks
     * them.
     *
     * @param length how many bytes the stream has
     * @throws IOException if the receiver cannot store it
     */
    void receive(InputStream snapshot, long length) throws IOException;
  }

  private SnapshotSender(EtcdEndpoints etcd, EndpointStatus status, boolean current) {
    this.etcd = etcd;
    this.status = status;
    this.current = current;
  }

  /**
   * {@return the member at the first endpoint} It need not have quorum.
   *
   * @throws RefusedException if it does not answer
   */
  public static SnapshotSender at(EtcdCluster cluster) {
    EtcdEndpoints etcd = EtcdEndpoints.of(requireNonNull(cluster, "cluster"));
    try (EtcdClient client = etcd.connect(etcd.first())) {
      EndpointStatus first = client.status();
      return first.role() == EtcdMember.Role.VOTER && reads(client)
          ? new SnapshotSender(etcd, client.status(), true)
          : new SnapshotSender(etcd, first, false);
    } catch (EtcdCallException e) {
      throw refusal(e);
    }
  }

  private static boolean reads(EtcdClient client) {
    try {
      client.linearizableRead();
      return true;
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
        throw e;
      }
      return false;
    }
  }

  /**
   * {@return whether it is a voter that has passed a linearizable read} If not, its data may be
   * stale.
   */
  public boolean isCurrent() {
    return current;
  }

  /** {@return its revision} A later snapshot has at least this one. */
  public long revision() {
    return status.revision();
  }

  /** {@return the version of its etcd} */
  public String version() {
    return status.version();
  }

  /**
   * {@return the Kubernetes cluster in its data; empty without one, or if namespaces are encrypted}
   */
  public Optional<ClusterIdentity> identity() {
    return EtcdStore.PREFIXES.stream()
        .flatMap(
            prefix ->
                value(prefix + "namespaces/kube-system")
                    .flatMap(
                        value -> KubernetesTally.identity(prefix.replaceFirst("/$", ""), value))
                    .stream())
        .findFirst();
  }

  /**
   * {@return the value of a key, as this member has it}
   *
   * @throws RefusedException if the member does not answer
   */
  public Optional<byte[]> value(String key) {
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return client.value(key);
    } catch (EtcdCallException e) {
      throw refusal(e);
    }
  }

  /**
   * Sends a snapshot to the receiver, in this thread. Gives up when no data has arrived for 30
   * seconds.
   *
   * @throws RefusedException if etcd does not send it
   * @throws IOException if the receiver throws it
   */
  public void send(Receiver receiver) throws IOException {
    try (EtcdClient client = etcd.connect(etcd.first())) {
      SentSnapshot sent = client.snapshot(SnapshotSaving.STALLED);
      try (InputStream content = sent.content()) {
        receiver.receive(content, sent.length());
      }
    } catch (EtcdCallException e) {
      throw refusal(e);
    }
  }

  private static RefusedException refusal(EtcdCallException e) {
    return SnapshotSaving.refusal("etcd has sent no snapshot: " + FailureText.of(e) + ".", e);
  }

  @Override
  public String toString() {
    return "%s, revision %s%s".formatted(etcd, revision(), current ? "" : ", possibly stale");
  }
}
