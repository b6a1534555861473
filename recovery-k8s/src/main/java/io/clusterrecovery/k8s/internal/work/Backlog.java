package io.clusterrecovery.k8s.internal.work;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the objects that a component has left waiting. Pure functions. */
final class Backlog {
  /** A working component needs milliseconds for its first reaction. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private Backlog() {}

  /**
   * One request for work.
   *
   * @param handled whether the component has reacted, also with a failure
   */
  record Item(String name, Instant since, boolean handled) {}

  /**
   * {@return the evidence, if the component is stuck} A component that has handled a later request
   * works: the cause then lies with the object, such as a user's webhook that rejects its status.
   */
  static Optional<String> judge(String kind, List<Item> items, Instant now) {
    Instant lastWork =
        items.stream()
            .filter(Item::handled)
            .map(Item::since)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    return items.stream()
        .filter(
            item -> item.since().isAfter(lastWork) && !item.since().isAfter(now.minus(PATIENCE)))
        .min(Comparator.comparing(Item::since))
        .map(
            oldest ->
                "The %s %s has waited for it for %s s."
                    .formatted(
                        kind, oldest.name(), Duration.between(oldest.since(), now).toSeconds()));
  }

  /**
   * {@return the request in a Deployment or ReplicaSet; empty if its age is unknown} The controller
   * writes {@code observedGeneration} also if no pod can be made, but not if the ReplicaSet is
   * rejected (pkg/controller/replicaset/replica_set_utils.go, deployment/sync.go).
   */
  static Optional<Item> ofController(JsonObject workload) {
    boolean handled =
        JsonDocument.text(workload, "metadata", "generation")
                .equals(JsonDocument.text(workload, "status", "observedGeneration"))
            || JsonDocument.text(JsonDocument.condition(workload, "Progressing"), "reason")
                .equals("ReplicaSetCreateError");
    if (JsonDocument.text(workload, "metadata", "generation").equals("1")) {
      return item(workload, JsonDocument.created(workload), handled);
    }
    // A write through the subresource "scale" leaves an entry without a time.
    List<Optional<Instant>> edits =
        JsonDocument.objects(workload, "metadata", "managedFields").stream()
            .filter(entry -> JsonDocument.has(entry, "fieldsV1", "f:spec"))
            .map(entry -> JsonDocument.time(entry, "time"))
            .toList();
    return edits.stream()
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .filter(any -> edits.stream().allMatch(Optional::isPresent))
        .flatMap(since -> item(workload, since, handled));
  }

  /**
   * {@return the request in a pod without a node} The scheduler sets {@code PodScheduled} also if
   * the pod fits nowhere. For a gated pod, the API server sets it
   * (pkg/registry/core/pod/strategy.go).
   */
  static Optional<Item> ofScheduler(JsonObject pod) {
    return item(pod, JsonDocument.created(pod), !JsonDocument.status(pod, "PodScheduled").isEmpty())
        .filter(
            any ->
                JsonDocument.text(pod, "spec", "schedulerName").equals("default-scheduler")
                    && isPending(pod)
                    && !JsonDocument.has(pod, "spec", "schedulingGates"));
  }

  /**
   * {@return the request in a pod of a node} The kubelet sets {@code startTime} before it pulls an
   * image (core/v1, PodStatus).
   */
  static Optional<Item> ofKubelet(JsonObject pod) {
    Instant bound =
        JsonDocument.time(JsonDocument.condition(pod, "PodScheduled"), "lastTransitionTime")
            .orElseGet(() -> JsonDocument.created(pod));
    return item(pod, bound, JsonDocument.has(pod, "status", "startTime") || !isPending(pod))
        .filter(any -> !MasterReports.isMirror(pod));
  }

  private static boolean isPending(JsonObject pod) {
    return JsonDocument.text(pod, "status", "phase").equals("Pending");
  }

  private static Optional<Item> item(JsonObject object, Instant since, boolean handled) {
    return Optional.of(
            new Item(
                JsonDocument.namespace(object) + "/" + JsonDocument.name(object), since, handled))
        .filter(any -> !JsonDocument.has(object, "metadata", "deletionTimestamp"));
  }
}
