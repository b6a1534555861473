package io.clusterrecovery.k8s.internal.ovn;

import com.google.gson.JsonObject;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pods of OVN-Kubernetes. They are deleted; those who made them make new ones. */
record OvnPods(KubeApi api) {
  private static final String PODS = "/api/v1/namespaces/openshift-ovn-kubernetes/pods";
  private static final Duration PACE = Duration.ofSeconds(2);

  /** {@return the pods with that label on these nodes} */
  private List<JsonObject> of(String app, Set<String> nodes) {
    return all(app).stream().filter(pod -> nodes.contains(node(pod))).toList();
  }

  List<JsonObject> all(String app) {
    return Pages.all(api, PODS, "labelSelector", "app=" + app);
  }

  /** {@return the nodes that have pods with that label} */
  List<String> nodes(String app) {
    return all(app).stream().map(OvnPods::node).toList();
  }

  private static String node(JsonObject pod) {
    return JsonDocument.text(pod, "spec", "nodeName");
  }

  /**
   * Deletes them, and waits until as many new ones are ready. The scheduler may put a new pod of
   * the control plane on another master.
   *
   * @param mayBeDead whether the wait for a node ends when its kubelet does not report
   * @return the nodes that were given up for that reason
   */
  Set<String> renew(
      String app, Set<String> nodes, Predicate<String> mayBeDead, Duration limit, RunContext run) {
    List<JsonObject> there = new ApiCalls(api, run).read("read the pods " + app, () -> all(app));
    List<JsonObject> old = there.stream().filter(pod -> nodes.contains(node(pod))).toList();
    Set<String> before = there.stream().map(JsonDocument::uid).collect(Collectors.toSet());
    for (JsonObject pod : old) {
      JsonObject options = JsonDocument.deleteOnly(JsonDocument.uid(pod));
      new ApiCalls(api, run)
          .delete("delete a pod " + app, PODS + "/" + JsonDocument.name(pod), options);
    }
    String name =
        "new pods %s are ready on %s%s"
            .formatted(
                app,
                String.join(", ", nodes),
                nodes.stream().anyMatch(mayBeDead) ? ", or the node is down" : "");
    return Denials.await(
        run,
        Wait.named(name, limit).every(PACE),
        () -> {
          Set<String> dead =
              nodes.stream()
                  .filter(mayBeDead.and(node -> OvnNodes.of(api, node).isDead(node)))
                  .collect(Collectors.toSet());
          long count = old.stream().filter(pod -> !dead.contains(node(pod))).count();
          return judge(app.equals(OvnFacts.NODE) ? of(app, nodes) : all(app), before, count, dead);
        });
  }

  private static Poll<Set<String>> judge(
      List<JsonObject> now, Set<String> before, long count, Set<String> dead) {
    List<JsonObject> fresh =
        now.stream().filter(pod -> !before.contains(JsonDocument.uid(pod))).toList();
    long ready =
        fresh.stream().filter(pod -> JsonDocument.status(pod, "Ready").equals("True")).count();
    String reasons =
        fresh.stream()
            .flatMap(OvnPods::reasons)
            .map(words -> "; " + words)
            .collect(Collectors.joining());
    return ready >= count
        ? Poll.done(dead)
        : Poll.notYet("%s of %s new pods are ready%s".formatted(ready, count, reasons));
  }

  /** {@return why the containers of a pod wait, in the kubelet's words} */
  private static Stream<String> reasons(JsonObject pod) {
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(kind -> JsonDocument.objects(pod, "status", kind).stream())
        .filter(container -> JsonDocument.has(container, "state", "waiting"))
        .map(container ->
            PrintableText.text(
                "%s: %s %s"
                    .formatted(
                        JsonDocument.text(container, "name"),
                        JsonDocument.text(container, "state", "waiting", "reason"),
                        JsonDocument.text(container, "state", "waiting", "message"))));
  }
}
