package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.Clock;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import io.clusterrecovery.k8s.internal.csr.ExistingNode.Lease;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads all Nodes and their leases, and remembers when it saw each lease change. A lease has the
 * time of its host, so an old time alone does not prove that the kubelet is silent.
 */
public final class ExistingNodes {
  /** A kubelet renews its lease every 10 s. */
  private static final Duration UNCHANGED = Duration.ofSeconds(25);

  private static final Duration LEAST_PAUSE = Duration.ofMillis(200);

  /** The lists of a large cluster get a fifth of the time. */
  private static final int PAUSE_PER_READ = 4;

  /**
   * One value of a lease.
   *
   * @param since when it was first seen, by the run's clock
   * @param changed whether another value was seen before
   */
  private record Renewal(Instant time, Duration since, boolean changed) {}

  private final KubeApi api;
  private final Clock clock;
  private Map<String, Renewal> renewals = Map.of();
  private Map<String, ExistingNode> nodes = Map.of();
  private Duration due = Duration.ZERO;

  public ExistingNodes(KubeApi api, Clock clock) {
    this.api = api;
    this.clock = clock;
  }

  /** {@return the Nodes by name, read anew} */
  public Map<String, ExistingNode> readAll() {
    Duration start = clock.elapsed();
    Instant now = ServerTime.ask(api, clock).seen();
    readLeases();
    Map<String, ExistingNode> found = new TreeMap<>();
    Pages.each(
        api, "/api/v1/nodes", node -> found.put(JsonDocument.name(node), read(node, now, start)));
    nodes = found;
    Duration end = clock.elapsed();
    due = end.plus(LEAST_PAUSE).plus(end.minus(start).multipliedBy(PAUSE_PER_READ));
    return found;
  }

  /** {@return the same, unless they were read a moment ago} */
  Map<String, ExistingNode> look() {
    return clock.elapsed().compareTo(due) < 0 ? nodes : readAll();
  }

  private void readLeases() {
    Map<String, Renewal> found = new HashMap<>();
    for (JsonObject lease : Pages.all(api, LeaderLock.NODE_LEASES)) {
      String name = JsonDocument.name(lease);
      Renewal before = renewals.get(name);
      LeaderLock.ofLease(lease)
          .renewed()
          .map(
              time ->
                  before != null && before.time().equals(time)
                      ? before
                      : new Renewal(time, clock.elapsed(), before != null))
          .ifPresent(renewal -> found.put(name, renewal));
    }
    renewals = found;
  }

  private ExistingNode read(JsonObject node, Instant now, Duration elapsed) {
    NodeState state = NodeState.of(node);
    Optional<Renewal> renewal = Optional.ofNullable(renewals.get(state.name()));
    return new ExistingNode(
        state,
        JsonDocument.objects(node, "status", "addresses").stream()
            .map(address -> JsonDocument.text(address, "address"))
            .distinct()
            .toList(),
        JsonDocument.text(node, "spec", "unschedulable").equals("true"),
        renewal.map(Renewal::time),
        renewal.map(last -> judge(last, state, now, elapsed)).orElse(Lease.MISSING));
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
