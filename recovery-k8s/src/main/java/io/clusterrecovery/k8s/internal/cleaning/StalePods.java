package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.nodes.LostNode;
import io.clusterrecovery.k8s.internal.nodes.LostNode.State;
import java.util.ArrayList;
import java.util.List;

/** Pods in {@code kube-system} on lost nodes. No kubelet is left that could end them. */
final class StalePods implements ClusterCheck<List<JsonObject>> {
  private static final String PODS = "/api/v1/namespaces/kube-system/pods";

  @Override
  public String name() {
    return "stale-pods";
  }

  /** Reads the node last, so that no pod of a node that registers meanwhile is among them. */
  @Override
  public List<JsonObject> observe(KubeApi api, CleanSettings settings) {
    List<JsonObject> stale = new ArrayList<>();
    for (String name : settings.lost().keySet()) {
      List<JsonObject> pods = Pages.all(api, PODS, "fieldSelector", "spec.nodeName=" + name);
      State state = LostNode.read(api, name).state(settings.restoredAt());
      if (state == State.GONE || state == State.STALE) {
        stale.addAll(pods);
      }
    }
    return stale;
  }

  @Override
  public Diagnosis judge(List<JsonObject> facts, CleanSettings settings) {
    return Diagnosis.curableIfAny(
        "no pod on a lost node",
        "%s pods on lost nodes",
        facts.stream().map(StalePods::remedy).toList());
  }

  private static Remedy remedy(JsonObject pod) {
    String name = JsonDocument.name(pod);
    String uid = JsonDocument.uid(pod);
    Change change =
        Change.of("delete-pod/" + name, "delete the pod " + name, name, "there", "gone");
    return new Remedy(change.withoutUndo(), new ApiWrite.ForceDelete(PODS + "/" + name, uid));
  }
}
