package io.clusterrecovery.k8s.internal.ovn;

import com.google.gson.JsonObject;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The pods of OVN-Kubernetes. They are deleted; those who made them make new ones. */
record OvnPods(KubeApi api) {
  private static final String PODS = "/api/v1/namespaces/openshift-ovn-kubernetes/pods";
  private static final Duration PACE = Duration.ofSeconds(2);

  /** {@return the pods with that label on these nodes} */
  private List<JsonObject> of(String app, Set<String> nodes) {
    return Pages.all(api, PODS, "labelSelector", "app=" + app).stream()
        .filter(pod -> nodes.contains(node(pod)))
        .toList();
  }

  /** {@return the nodes that have pods with that label} */
  List<String> nodes(String app) {
    return Pages.all(api, PODS, "labelSelector", "app=" + app).stream().map(OvnPods::node).toList();
  }

  private static String node(JsonObject pod) {
    return JsonDocument.text(pod, "spec", "nodeName");
  }

  /** Deletes them, and waits until as many new ones are ready. */
  void renew(String app, Set<String> nodes, Duration limit, RunContext run) {
    List<JsonObject> old =
        new ApiCalls(api, run).read("read the pods " + app, () -> of(app, nodes));
    Set<String> gone = old.stream().map(pod -> JsonDocument.uid(pod)).collect(Collectors.toSet());
    for (JsonObject pod : old) {
      new ApiCalls(api, run).read("delete a pod " + app, () -> delete(pod));
    }
    Denials denials = new Denials(run.clock());
    String name = "new pods %s are ready on %s".formatted(app, String.join(", ", nodes));
    run.await(
        Wait.named(name, limit).every(PACE),
        () -> denials.around(() -> judge(of(app, nodes), gone, old.size())));
  }

  private boolean delete(JsonObject pod) {
    JsonObject options = JsonDocument.deleteOnly(JsonDocument.uid(pod));
    try {
      api.delete(PODS + "/" + JsonDocument.name(pod), options);
      return true;
    } catch (ApiFailure e) {
      if (e.changedMeanwhile()) {
        return false;
      }
      throw e;
    }
  }

  private static Poll<Boolean> judge(List<JsonObject> now, Set<String> gone, int count) {
    List<JsonObject> fresh =
        now.stream().filter(pod -> !gone.contains(JsonDocument.uid(pod))).toList();
    long ready =
        fresh.stream()
            .filter(
                pod ->
                    JsonDocument.text(JsonDocument.condition(pod, "Ready"), "status")
                        .equals("True"))
            .count();
    return ready >= count
        ? Poll.done(true)
        : Poll.notYet("%s of %s new pods are ready".formatted(ready, count));
  }
}
