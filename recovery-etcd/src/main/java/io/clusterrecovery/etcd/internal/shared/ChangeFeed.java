package io.clusterrecovery.etcd.internal.shared;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.ChangeWatch;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.JetcdClient;
import io.clusterrecovery.etcd.internal.client.SnapshotSaving;
import io.clusterrecovery.etcd.internal.snapshot.KeyChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * The changes of all keys, as one member of etcd sends them. Each call throws a {@link
 * RefusedException} if the member fails. Not thread-safe.
 */
public final class ChangeFeed implements AutoCloseable {
  private static final int LEASES_AT_ONCE = 32;

  private final JetcdClient client;
  private @Nullable ChangeWatch watch;

  /** A state of the cluster that has each write that was acknowledged before it was asked for. */
  public record Position(long revision, long raftIndex, List<EtcdMember> members) {}

  /**
   * A change.
   *
   * @param endsRevision whether no further key has changed with its revision
   */
  public record Fed(KeyChange change, boolean endsRevision) {}

  /** etcd no longer has the revisions that the feed was to send. */
  public static final class CompactedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private CompactedException(EtcdCallException cause) {
      super(cause);
    }
  }

  private ChangeFeed(JetcdClient client) {
    this.client = client;
  }

  /** {@return the feed of the member at the first endpoint} */
  public static ChangeFeed of(EtcdCluster cluster) {
    EtcdEndpoints etcd = EtcdEndpoints.of(cluster);
    EtcdClient client = ask(() -> etcd.connect(etcd.first()));
    if (client instanceof JetcdClient real) {
      return new ChangeFeed(real);
    }
    client.close();
    throw new UnsupportedOperationException("this etcd has no network, so it cannot be watched");
  }

  /** {@return the present state} That needs quorum. */
  public Position position() {
    return ask(() -> {
      client.linearizableRead();
      EtcdClient.EndpointStatus status = client.status();
      return new Position(status.revision(), status.raftIndex(), client.members());
    });
  }

  /** Begins with the changes of that revision. Call this once, after {@link #position}. */
  public void beginAt(long revision) {
    watch = ask(() -> client.watch(revision));
  }

  /**
   * {@return the next change; empty if none comes in time}
   *
   * @throws CompactedException if it is gone
   */
  public Optional<Fed> next(Duration limit) {
    return ask(() -> requireNonNull(watch, "the feed has not begun").next(limit))
        .map(seen -> new Fed(new KeyChange(seen.keyValue(), seen.deletes()), seen.endsRevision()));
  }

  /** {@return the seconds for which each lease was granted; 0 for one that has ended} */
  public Map<Long, Long> findSeconds(Set<Long> leases) {
    return ask(() ->
        leases.stream()
            .gather(
                Gatherers.mapConcurrent(
                    LEASES_AT_ONCE, id -> Map.entry(id, client.grantedSeconds(id))))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  private static <T> T ask(Supplier<T> call) {
    try {
      return call.get();
    } catch (EtcdCallException e) {
      throw e.says(ChangeWatch.COMPACTED)
          ? new CompactedException(e)
          : SnapshotSaving.refusal("etcd sends no changes: " + FailureText.of(e) + ".", e);
    }
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    client.close();
  }

  @Override
  public String toString() {
    return "changes of etcd at " + client.endpoint();
  }
}
