package io.clusterrecovery.site.internal.platform;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.NodeRemover;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time that divides the objects of failed masters from those of their successors. A new host
 * asks for its certificate when it boots, which can be long before the run begins.
 *
 * @param failed the names of the failed nodes
 * @param hostsExist whether the new hosts were made before the run
 */
record FailureTime(ApiClient client, List<String> failed, boolean hostsExist) {
  /**
   * A kubelet that has reported within this time counts as alive (the controller manager's {@code
   * --node-monitor-grace-period}).
   */
  private static final Duration GRACE = Duration.ofSeconds(40);

  /**
   * A kubelet makes a new request after this time (client-go, {@code certificateWaitTimeout}, and
   * the pause after it).
   */
  private static final Duration REQUEST_AGE = Duration.ofMinutes(20);

  /**
   * {@return the time just after the kubelets' last report; without a report, one that is early
   * enough}
   */
  Instant find(Instant now) {
    Instant latest = now.minus(GRACE);
    return failed.stream()
        .flatMap(node -> lastReport(node).stream())
        .min(Comparator.naturalOrder())
        .map(report -> report.plusSeconds(1))
        .map(after -> after.isBefore(latest) ? after : latest)
        .orElse(hostsExist ? now.minus(REQUEST_AGE) : latest);
  }

  /**
   * {@return the same, but before the Node of each successor that is Ready under a failed master's
   * name}
   */
  Instant findBefore(List<Master> successors, Instant now) {
    Stream<Instant> joined =
        successors.stream()
            .filter(master ->
                failed.contains(master.name()) && ControlPlane.hasReadyMaster(client, master))
            .flatMap(master -> ControlPlane.findRegistration(client, master.name()).stream())
            .map(created -> created.minus(GRACE));
    return Stream.concat(Stream.of(find(now)), joined).min(Comparator.naturalOrder()).orElseThrow();
  }

  private Optional<Instant> lastReport(String node) {
    try {
      return NodeRemover.lastReport(client, node);
    } catch (RefusedException e) {
      throw refused(
          e.code(),
          "The API does not tell when the node %s has last reported. %s".formatted(node, e.found()),
          "A change of masters on OpenShift needs the API, as an administrator. 'recover diagnose' shows what is wrong.",
          e);
    }
  }
}
