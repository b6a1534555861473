package io.clusterrecovery.k8s.internal.work;

import com.google.gson.JsonObject;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Picks the faults that Kubernetes itself reports of its control plane. Pure functions. */
public final class MasterReports {
  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  /** The other operators also fail for lack of workers, of storage or of a user's settings. */
  private static final Set<String> OPERATORS =
      Set.of(
          "etcd",
          "kube-apiserver",
          "kube-controller-manager",
          "kube-scheduler",
          "openshift-apiserver");

  private MasterReports() {}

  /** A reported fault, and the place to read more. Both are sentences. */
  public record Report(String evidence, String cure) {}

  static List<Report> ofNode(JsonObject node) {
    String name = JsonDocument.name(node);
    return Stream.of("DiskPressure", "MemoryPressure", "PIDPressure")
        .filter(type -> JsonDocument.status(node, type).equals("True"))
        .map(type ->
            new Report(
                "The Node %s reports %s: %s".formatted(name, type, quote(node, type)),
                "Free that resource on %s, because its kubelet evicts pods. 'kubectl describe node %<s' shows more."
                    .formatted(name)))
        .toList();
  }

  /** A static pod outside the system's namespaces is a user's. */
  static Optional<Report> ofPod(JsonObject pod, Instant now) {
    String namespace = JsonDocument.namespace(pod);
    Instant recently = now.minus(START_LIMIT);
    if (!isMirror(pod)
        || !namespace.matches("kube-system|openshift-.*")
        || JsonDocument.text(pod, "status", "phase").equals("Succeeded")
        || JsonDocument.time(JsonDocument.condition(pod, "Ready"), "lastTransitionTime")
            .filter(recently::isAfter)
            .isEmpty()) {
      return Optional.empty();
    }
    return JsonDocument.objects(pod, "status", "containerStatuses").stream()
        .filter(container -> !JsonDocument.text(container, "ready").equals("true"))
        .filter(container ->
            JsonDocument.time(container, "state", "running", "startedAt")
                .filter(recently::isBefore)
                .isEmpty())
        .findFirst()
        .map(container ->
            new Report(
                "Kubernetes reports that the container %s of the static pod %s is not ready. Restarts: %s."
                    .formatted(
                        JsonDocument.text(container, "name"),
                        JsonDocument.name(pod),
                        JsonDocument.text(container, "restartCount")),
                "Read why with 'kubectl -n %s describe pod %s'."
                    .formatted(namespace, JsonDocument.name(pod))));
  }

  private static boolean isMirror(JsonObject pod) {
    return JsonDocument.has(pod, "metadata", "annotations", "kubernetes.io/config.mirror");
  }

  static Optional<Report> ofOperator(JsonObject operator) {
    String name = JsonDocument.name(operator);
    boolean degraded = JsonDocument.status(operator, "Degraded").equals("True");
    return OPERATORS.contains(name)
            && (degraded || JsonDocument.status(operator, "Available").equals("False"))
        ? Optional.of(
            new Report(
                "The operator %s is %s: %s"
                    .formatted(
                        name,
                        degraded ? "degraded" : "not available",
                        quote(operator, degraded ? "Degraded" : "Available")),
                "Read more with 'oc describe clusteroperator %s'. After a repair, the operator's report can lag by some minutes."
                    .formatted(name)))
        : Optional.empty();
  }

  private static String quote(JsonObject object, String type) {
    JsonObject condition = JsonDocument.condition(object, type);
    String message = JsonDocument.text(condition, "message");
    return "\"%s\""
        .formatted(
            LogQuotes.clean(
                message.isEmpty()
                    ? JsonDocument.text(condition, "reason")
                    : message.replace('\n', ' ')));
  }
}
