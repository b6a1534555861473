package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.Clock;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KnownObjects;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ObjectFeed;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import io.clusterrecovery.k8s.internal.csr.ExistingNode.Lease;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads all Nodes and their leases, and remembers when it saw each lease change. A lease has the
 * time of its host, so an old time alone does not prove that the kubelet is silent.
 */
public final class ExistingNodes implements AutoCloseable {
  /** A kubelet renews its lease every 10 s. */
  private static final Duration UNCHANGED = Duration.ofSeconds(25);

  private static final Duration LEAST_PAUSE = Duration.ofMillis(200);

  /**
   * Leases are listed, because a watch that lags would make them look stale. That gets a fifth of
   * the time.
   */
  private static final int PAUSE_PER_READ = 4;

  /**
   * One value of a lease.
   *
   * @param since when it was first seen, by the run's clock
   * @param changed whether another value was seen before
   */
  private record Renewal(Instant time, Duration since, boolean changed) {}

  /** The part of a Node that is kept. */
  private record Status(NodeState state, List<String> addresses, boolean cordoned) {}

  private final KubeApi api;
  private final Clock clock;
  private final KnownObjects<Status> known = new KnownObjects<>(node -> Optional.of(read(node)));
  private final ObjectFeed feed;
  private Map<String, Renewal> renewals = Map.of();
  private ServerTime leasesRead = new ServerTime(Instant.EPOCH, Duration.ZERO);
  private Duration due = Duration.ZERO;

  public ExistingNodes(KubeApi api, Clock clock, ObjectFeed.Source feeds) {
    this.api = api;
    this.clock = clock;
    this.feed = feeds.open(api, clock, "/api/v1/nodes", known);
  }

  /** {@return the Nodes by name, read anew} */
  public Map<String, ExistingNode> readAll() {
    feed.list();
    readLeases();
    return withLeases();
  }

  /** {@return the same, by the changes since the last look} */
  Map<String, ExistingNode> look() {
    feed.next(Duration.ZERO);
    if (clock.elapsed().compareTo(due) >= 0) {
      readLeases();
    }
    return withLeases();
  }

  @Override
  public void close() {
    feed.close();
  }

  private void readLeases() {
    ServerTime start = ServerTime.ask(api, clock);
    Map<String, Renewal> found = new HashMap<>();
    for (JsonObject lease : Pages.all(api, LeaderLock.NODE_LEASES)) {
      String name = JsonDocument.name(lease);
      Renewal before = renewals.get(name);
      LeaderLock.ofLease(lease)
          .renewed()
          .map(time ->
              before != null && before.time().equals(time)
                  ? before
                  : new Renewal(time, clock.elapsed(), before != null))
          .ifPresent(renewal -> found.put(name, renewal));
    }
    renewals = found;
    leasesRead = start;
    Duration end = clock.elapsed();
    due = end.plus(LEAST_PAUSE).plus(end.minus(start.at()).multipliedBy(PAUSE_PER_READ));
  }

  private static Status read(JsonObject node) {
    return new Status(
        NodeState.of(node),
        JsonDocument.objects(node, "status", "addresses").stream()
            .map(address -> JsonDocument.text(address, "address"))
            .distinct()
            .toList(),
        JsonDocument.text(node, "spec", "unschedulable").equals("true"));
  }

  private Map<String, ExistingNode> withLeases() {
    Map<String, ExistingNode> nodes = new LinkedHashMap<>();
    for (Status node : known.all()) {
      Optional<Renewal> renewal = Optional.ofNullable(renewals.get(node.state().name()));
      Lease lease =
          renewal
              .map(last -> judge(last, node.state(), leasesRead.seen(), leasesRead.at()))
              .orElse(Lease.MISSING);
      nodes.put(
          node.state().name(),
          new ExistingNode(
              node.state(), node.addresses(), node.cordoned(), renewal.map(Renewal::time), lease));
    }
    return nodes;
  }

  /**
   * The node controller sets Ready to Unknown by its own clock (pkg/controller/nodelifecycle,
   * {@code tryUpdateNodeHealth}).
   */
  private static Lease judge(Renewal last, NodeState state, Instant now, Duration elapsed) {
    Duration unchanged = elapsed.minus(last.since());
    if (last.time().isAfter(now.minus(LivingNode.SILENCE))
        || (last.changed() && unchanged.compareTo(LivingNode.SILENCE) < 0)) {
      return Lease.FRESH;
    }
    return state.ready().equals("Unknown") || unchanged.compareTo(UNCHANGED) >= 0
        ? Lease.STALE
        : Lease.LOOKS_STALE;
  }
}
