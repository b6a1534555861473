package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonObject;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.master.Eviction;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out by their leases whether the workers reach a restored API. Ready proves nothing there,
 * because only the controllers take it away. Not thread-safe.
 */
public final class WorkerReports {
  /**
   * A kubelet renews its lease every 10 s, gives a call 10 s, and pauses 7 s at most after a
   * failure (k8s.io/component-helpers, {@code apimachinery/lease/controller.go}).
   */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final Duration LEASE = Duration.ofSeconds(40);
  private static final Duration PACE = Duration.ofSeconds(1);
  private static final String NODES = "/api/v1/nodes";

  private final KubeApi api;
  private final Set<String> masters;
  private final Instant restoredAt;
  private final RunContext run;
  private final Heartbeats heartbeats = new Heartbeats();

  /** Takes the names of the masters whose Nodes may have no role. */
  public WorkerReports(KubeApi api, Set<String> masters, Instant restoredAt, RunContext run) {
    this.api = api;
    this.masters = masters;
    this.restoredAt = restoredAt;
    this.run = run;
  }

  /**
   * Waits until half of the workers report. Otherwise leaves a task, and returns the finding as a
   * clause. A failed read is a finding too.
   */
  public Optional<String> await() {
    Duration end = run.clock().elapsed().plus(run.within(PATIENCE));
    // The last look ends the wait, before the wait's own limit.
    Optional<String> finding =
        run.await(
            Wait.named("the workers report", PATIENCE.multipliedBy(2)).every(PACE),
            () -> poll(run.clock().elapsed().compareTo(end) >= 0));
    run.remainsFor(
        TaskSubject.SILENT_WORKERS.name(),
        finding
            .map(found ->
                "Make sure that the workers reach the API: at the last look, %s. Check the server in a kubelet's kubeconfig, with its DNS record and load balancer. %s"
                    .formatted(found, Eviction.DANGER))
            .stream()
            .toList());
    return finding;
  }

  /** {@return the finding of one look, if most workers are silent} */
  private Optional<String> look() {
    return Optional.of(count(true)).filter(WorkerCount::isMostlySilent).map(WorkerCount::describe);
  }

  private Poll<Optional<String>> poll(boolean last) {
    try {
      if (last) {
        return Poll.done(look());
      }
      WorkerCount count = count(false);
      return count.isMostlySilent() ? Poll.notYet(count.describe()) : Poll.done(Optional.empty());
    } catch (ApiFailure e) {
      return e.passing() && !last
          ? Poll.notYet(e.said())
          : Poll.done(
              Optional.of(
                  "the SDK cannot tell whether the workers report (%s)".formatted(e.said())));
    }
  }

  /** A Node is much larger than its lease, so only an exact count reads the workers' Nodes. */
  private WorkerCount count(boolean exact) {
    ServerTime time = ServerTime.ask(api, run.clock());
    Instant restored = time.earliest(restoredAt, run.clock());
    Map<String, Boolean> reports =
        readLeases(Collections.max(List.of(restored, time.seen().minus(LEASE))));
    if (exact && count(reports).isMostlySilent()) {
      Set<String> living = new HashSet<>();
      Pages.each(
          api,
          NODES,
          node -> {
            if (!wasDeadBefore(restored, node)) {
              living.add(JsonDocument.name(node));
            }
          });
      reports.entrySet().removeIf(one -> !one.getValue() && !living.contains(one.getKey()));
    }
    return count(reports);
  }

  private static WorkerCount count(Map<String, Boolean> reports) {
    return new WorkerCount(
        reports.size(),
        reports.entrySet().stream().filter(one -> !one.getValue()).map(Map.Entry::getKey).toList());
  }

  /** {@return whether each worker has reported} Before Kubernetes 1.14, no Node has a lease. */
  private Map<String, Boolean> readLeases(Instant since) {
    Map<String, Boolean> reports = new TreeMap<>();
    for (JsonObject lease :
        ApiFailure.unless(404, () -> Pages.all(api, LeaderLock.NODE_LEASES)).orElse(List.of())) {
      String name = JsonDocument.name(lease);
      reports.put(name, heartbeats.alive(name, LeaderLock.ofLease(lease).renewed(), since));
    }
    reports.keySet().removeAll(masters);
    if (!reports.isEmpty()) {
      NodeState.ROLES.stream()
          .flatMap(role -> Pages.all(api, NODES, "labelSelector", role).stream())
          .map(NodeState::of)
          .filter(NodeState::role)
          .forEach(master -> reports.remove(master.name()));
    }
    return reports;
  }

  private static boolean wasDeadBefore(Instant restored, JsonObject node) {
    return JsonDocument.status(node, "Ready").equals("Unknown")
        && JsonDocument.time(JsonDocument.condition(node, "Ready"), "lastTransitionTime")
            .filter(restored::isAfter)
            .isPresent();
  }
}
