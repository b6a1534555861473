package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdConnections;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Polls a new member and its host once a second in the background, so that a host that has stopped
 * answering does not delay the promotion. Used from one thread.
 */
final class LearnerMonitor {
  private static final Duration EVERY = Duration.ofSeconds(1);

  /** The limit of one look. */
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private final EtcdConnections connections;
  private final MemberStarter.Start start;
  private @Nullable CompletableFuture<Seen> pending;
  private @Nullable Duration asked;
  private Seen last = new Seen(Optional.empty(), OptionalLong.empty(), OptionalLong.empty());

  LearnerMonitor(EtcdConnections connections, MemberStarter.Start start) {
    this.connections = connections;
    this.start = start;
  }

  /**
   * The latest observation.
   *
   * @param failure why etcd will not come up by itself, if that is known
   * @param received how many bytes of a database the host holds
   * @param index the raft index that the member tells
   */
  record Seen(Optional<String> failure, OptionalLong received, OptionalLong index) {}

  Seen at(Duration now, EtcdMember member) {
    if (pending == null && (asked == null || now.minus(asked).compareTo(EVERY) >= 0)) {
      asked = now;
      pending = Concurrently.start(() -> look(member));
      take(PATIENCE);
    } else if (pending != null) {
      take(Duration.ZERO);
    }
    return last;
  }

  private void take(Duration patience) {
    CompletableFuture<Seen> look = pending;
    if (look == null) {
      return;
    }
    try {
      last = look.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      pending = null;
    } catch (TimeoutException e) {
      // It is asked for again at the next look.
    } catch (ExecutionException e) {
      pending = null;
      if (e.getCause() instanceof RecoveryException failure) {
        throw failure;
      }
      throw new IllegalStateException("a look at " + start + " failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Seen look(EtcdMember member) {
    OptionalLong index =
        status(member).stream().mapToLong(EtcdClient.EndpointStatus::raftIndex).findFirst();
    return Reading.of(() ->
            new Seen(
                member.started() ? Optional.empty() : start.failure(), start.received(), index))
        .orNote("how far " + MemberName.given(member) + " has come")
        .orElseGet(() -> new Seen(Optional.empty(), OptionalLong.empty(), index));
  }

  /** {@return what the member says of itself now; empty if it does not answer} */
  Optional<EtcdClient.EndpointStatus> status(EtcdMember member) {
    for (var url : member.clientUrls()) {
      try {
        EtcdClient.EndpointStatus status = connections.call(url, EtcdClient::status);
        if (status.memberId().equals(member.id())) {
          return Optional.of(status);
        }
      } catch (EtcdCallException e) {
        // Its own port may answer late, or not from here; what the host shows counts as well.
      }
    }
    return Optional.empty();
  }
}
