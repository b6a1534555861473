package io.clusterrecovery.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The checks of nodes and certificate requests, by {@code kubectl}. */
public final class NodeChecks {
  static final String FORGED = "forged-pending";

  /**
   * A kubelet renews its lease every 10 seconds, so a living node's is not older than this. A node
   * that was made a moment ago has none yet, but has said how it is.
   */
  private static final Duration FRESH = Duration.ofSeconds(45);

  private static final Duration WORKERS_LIMIT = Duration.ofMinutes(2);

  private final DrillLab drill;
  private final LabTools tools;

  public NodeChecks(DrillLab drill, LabTools tools) {
    this.drill = drill;
    this.tools = tools;
  }

  List<Check> all(List<String> workers) {
    return List.of(
        ready(workers),
        Check.of("lost-nodes-gone", this::lostNodesGone),
        Check.of(FORGED, this::forgedPending));
  }

  /** The three masters and these workers live, and say that they are ready. No other node does. */
  public Check ready(List<String> workers) {
    return Check.of("nodes-ready-3", () -> awaitReady(workers));
  }

  /** The recovery waits only for masters, and a worker can notice the API's return later. */
  private Check awaitReady(List<String> workers) {
    if (!workers.isEmpty()) {
      Await.until("the workers are Ready", WORKERS_LIMIT, () -> readyNodes().containsAll(workers));
    }
    Set<String> wanted = new TreeSet<>(workers);
    drill.members().forEach(master -> wanted.add(master.name()));
    return Check.equal("nodes-ready-3", wanted, readyNodes());
  }

  private Set<String> readyNodes() {
    Set<String> fresh = freshNodes();
    Set<String> found = new TreeSet<>();
    JsonNode nodes = DrillObjects.parse(tools.kubectl().run("get", "nodes", "-o", "json"));
    for (JsonNode node : nodes.path("items")) {
      String name = node.path("metadata").path("name").asText();
      for (JsonNode condition : node.path("status").path("conditions")) {
        boolean ready =
            condition.path("type").asText().equals("Ready")
                && condition.path("status").asText().equals("True");
        if (ready
            && (fresh.contains(name) || isFresh(condition.path("lastHeartbeatTime").asText()))) {
          found.add(name);
        }
      }
    }
    return found;
  }

  /** Neither a Node object is left of a lost host, nor its address behind the service. */
  private Check lostNodesGone() {
    String left =
        tools.kubectl().run("get", "nodes", "-o", "name")
            + tools.kubectl().run("get", "endpoints", "kubernetes", "-o", "yaml");
    List<String> found =
        DrillLab.LOST.stream()
            .filter(name ->
                left.contains("node/" + name + "\n")
                    || left.contains("ip: " + drill.lab().host(name).address() + "\n"))
            .toList();
    return new Check(
        "lost-nodes-gone",
        found.isEmpty(),
        found.isEmpty() ? "none of them left" : "left " + found);
  }

  private Set<String> freshNodes() {
    Set<String> fresh = new TreeSet<>();
    String json = tools.kubectl().run("get", "leases", "-n", "kube-node-lease", "-o", "json");
    for (JsonNode lease : DrillObjects.parse(json).path("items")) {
      if (isFresh(lease.path("spec").path("renewTime").asText())) {
        fresh.add(lease.path("metadata").path("name").asText());
      }
    }
    return fresh;
  }

  private static boolean isFresh(String time) {
    return !time.isEmpty() && Instant.parse(time).isAfter(Instant.now().minus(FRESH));
  }

  /**
   * A cluster may itself approve client requests that come with a bootstrap token. The recovery
   * approves none of the forged ones.
   */
  private Check forgedPending() {
    List<String> found = new ArrayList<>();
    for (String name : ForgedRequests.NAMES) {
      JsonNode status =
          DrillObjects.parse(tools.kubectl().run("get", "csr", name, "-o", "json")).path("status");
      String reason = status.path("conditions").path(0).path("reason").asText();
      if (!status.isEmpty() && !reason.equals("AutoApproved")) {
        found.add(name + " is " + status);
      }
    }
    return new Check(
        FORGED,
        found.isEmpty(),
        found.isEmpty() ? "none of 3 approved by the recovery" : String.join("; ", found));
  }
}
