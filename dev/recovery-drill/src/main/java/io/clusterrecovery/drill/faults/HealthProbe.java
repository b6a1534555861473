package io.clusterrecovery.drill.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.testkit.LabHost;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells whether a control plane works, by requests that {@code curl} sends to its endpoint. */
final class HealthProbe {

  private static final String NAMESPACE = "/api/v1/namespaces/kube-public";

  /** The controller manager makes it again, once it has started all of its controllers. */
  private static final String ACCOUNT = NAMESPACE + "/serviceaccounts/default";

  private static final Duration AGEING = Duration.ofMinutes(1);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final LabHost host;
  private final Curl api;
  private final List<String> leases = new ArrayList<>();
  private final String namespaceId;
  private Instant since = Instant.EPOCH;
  private boolean accountDeleted;

  /** The control plane must work now. */
  HealthProbe(LabHost host, Curl api, Set<Component> components) {
    this.host = host;
    this.api = api;
    String lease = "/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s";
    leases.add(lease.formatted("kube-node-lease", host.name()));
    Stream.of(Component.CONTROLLER_MANAGER, Component.SCHEDULER)
        .filter(components::contains)
        .forEach(each -> leases.add(lease.formatted("kube-system", each.program())));
    this.namespaceId = api.get(NAMESPACE).requiredAt("/metadata/uid").asText();
  }

  /** From now on, only new work counts as proof. */
  void reset() {
    since = Instant.now();
    accountDeleted = false;
  }

  /** {@return the first proof that is missing; empty if the control plane works} */
  Optional<String> findFailure() {
    if (!api.request("/readyz").ok()) {
      return Optional.of("the API is not ready");
    }
    if (!api.get(NAMESPACE).at("/metadata/uid").asText().equals(namespaceId)) {
      return Optional.of("the API does not serve the old objects");
    }
    if (!accountDeleted) {
      accountDeleted = api.delete(ACCOUNT);
    }
    List<String> stale =
        leases.stream()
            .filter(lease -> !checkRenewal(lease))
            .map(lease -> lease.substring(lease.lastIndexOf('/') + 1))
            .toList();
    if (!stale.isEmpty()) {
      return Optional.of("no renewed lease: " + String.join(", ", stale));
    }
    if (!accountDeleted || !api.request(ACCOUNT).ok()) {
      return Optional.of("the controllers do no work");
    }
    for (JsonNode condition : api.get("/api/v1/nodes/" + host.name()).at("/status/conditions")) {
      if (condition.path("type").asText().equals("Ready")
          && condition.path("status").asText().equals("True")) {
        return Optional.empty();
      }
    }
    return Optional.of("the node is not Ready");
  }

  /** {@return whether a lease was renewed since the reset, and holds} It ages an older one. */
  private boolean checkRenewal(String path) {
    JsonNode lease = api.get(path);
    Instant renewed = Instant.parse(lease.at("/spec/renewTime").asText(Instant.EPOCH.toString()));
    if (renewed.isAfter(since)) {
      return renewed
          .plusSeconds(lease.at("/spec/leaseDurationSeconds").asInt())
          .isAfter(Instant.now());
    }
    if (renewed.isAfter(since.minus(AGEING))) {
      age(path, lease, renewed);
    }
    return false;
  }

  /**
   * Saves the wait for the end of a killed holder's lease. A candidate ignores the time of renewal,
   * and waits for the lease's duration (client-go, tools/leaderelection). The kubelet never resets
   * the duration of its lease (component-helpers, apimachinery/lease), so that one stays.
   */
  private void age(String path, JsonNode lease, Instant renewed) {
    String time =
        renewed.minus(AGEING).truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", ".000000Z");
    int seconds = path.endsWith(host.name()) ? lease.at("/spec/leaseDurationSeconds").asInt() : 1;
    Map<String, Object> patch =
        Map.of(
            "metadata",
            Map.of("resourceVersion", lease.at("/metadata/resourceVersion")),
            "spec",
            Map.of("renewTime", time, "leaseDurationSeconds", seconds));
    api.request(
        path,
        "-X",
        "PATCH",
        "-H",
        "Content-Type: application/merge-patch+json",
        "-d",
        JSON.valueToTree(patch).toString());
  }
}
