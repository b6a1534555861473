package io.clusterrecovery.etcd.internal.shared;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.KubernetesPrefixes;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdClient.SentSnapshot;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.SnapshotSaving;
import io.clusterrecovery.etcd.internal.snapshot.KubernetesTally;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A member of etcd that can send a snapshot as a stream, with the state in which it was found.
 * Nothing is written to a disk. Immutable and thread-safe; each call opens and closes its own
 * connection.
 */
public final class SnapshotSender {
  private static final String KUBE_SYSTEM = "/namespaces/kube-system";

  private final EtcdEndpoints etcd;
  private final EndpointStatus status;
  private final boolean current;
  private final List<EtcdMember> listed;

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

  private SnapshotSender(
      EtcdEndpoints etcd, EndpointStatus status, boolean current, List<EtcdMember> listed) {
    this.etcd = etcd;
    this.status = status;
    this.current = current;
    this.listed = listed;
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
      if (first.role() != EtcdMember.Role.VOTER) {
        // A learner refuses to list the members (etcd's v3rpc/util.go).
        return new SnapshotSender(etcd, first, false, List.of());
      }
      boolean current = reads(client);
      return new SnapshotSender(
          etcd, current ? client.status() : first, current, List.copyOf(client.members()));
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

  /** {@return the members that it lists; none if it is a learner} */
  public List<EtcdMember> members() {
    return listed;
  }

  /** {@return its revision} A later snapshot has at least this one. */
  public long revision() {
    return status.revision();
  }

  /**
   * {@return whether both are members of one cluster} The cluster's id is not enough: a member that
   * founds a cluster anew can get the old id.
   */
  public boolean sharesClusterWith(SnapshotSender other) {
    return status.clusterId().equals(other.status.clusterId())
        && mayList(other)
        && other.mayList(this);
  }

  private boolean mayList(SnapshotSender other) {
    return listed.isEmpty()
        || listed.stream().map(EtcdMember::id).anyMatch(other.status.memberId()::equals);
  }

  /**
   * {@return whether it has no key at all}
   *
   * @throws RefusedException if the member does not answer
   */
  public boolean isEmpty() {
    return ask(client -> client.findKey("")).isEmpty();
  }

  /** {@return the version of its etcd} */
  public String version() {
    return status.version();
  }

  /**
   * {@return the prefix of Kubernetes' objects, if it is {@code /registry} or {@code
   * /kubernetes.io}} A prefix counts if it has the namespace {@code kube-system}.
   *
   * @throws RefusedException if the member does not answer
   */
  public Optional<String> usualPrefix() {
    return KubernetesPrefixes.ALL.stream()
        .map(prefix -> prefix.replaceFirst("/$", ""))
        .filter(prefix -> value(prefix + KUBE_SYSTEM).isPresent())
        .findFirst();
  }

  /**
   * {@return the first prefix that has the namespace {@code kube-system}} The search may read all
   * keys, so try {@link #usualPrefix()} first.
   *
   * @throws RefusedException if the member does not answer
   */
  public Optional<String> searchPrefix() {
    return ask(client -> client.findKey(KUBE_SYSTEM))
        .map(key -> key.substring(0, key.length() - KUBE_SYSTEM.length()));
  }

  /**
   * {@return the Kubernetes cluster below that prefix; empty without one, or if namespaces are
   * encrypted}
   *
   * @throws RefusedException if the member does not answer
   */
  public Optional<ClusterIdentity> identity(String prefix) {
    return value(prefix + KUBE_SYSTEM).flatMap(value -> KubernetesTally.identity(prefix, value));
  }

  /**
   * {@return the value of a key, as this member has it}
   *
   * @throws RefusedException if the member does not answer
   */
  public Optional<byte[]> value(String key) {
    return ask(client -> client.value(key));
  }

  private <T> T ask(Function<EtcdClient, T> question) {
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return question.apply(client);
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
