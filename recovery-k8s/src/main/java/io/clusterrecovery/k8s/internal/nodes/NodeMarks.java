package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels and taints by which a Node is a master's (kubeadm, {@code
 * app/phases/markcontrolplane}).
 */
public final class NodeMarks {
  private NodeMarks() {}

  /**
   * {@return the marks of all Nodes that have a master's role, or the name of one of these masters}
   */
  public static Map<Master, Set<String>> read(KubeApi api, List<Master> masters) {
    Map<Master, Set<String>> marks = new LinkedHashMap<>();
    Concurrently.map(
            NodeState.ROLES, role -> Pages.all(api, "/api/v1/nodes", "labelSelector", role))
        .forEach(nodes -> nodes.forEach(node -> add(node, marks)));
    List<Master> others =
        masters.stream()
            .filter(master ->
                marks.keySet().stream().noneMatch(node -> node.name().equals(master.name())))
            .toList();
    Concurrently.map(others, master -> api.find("/api/v1/nodes/" + master.name()))
        .forEach(found -> found.ifPresent(reply -> add(reply.body(), marks)));
    return marks;
  }

  /** Adds marks, as {@link #read} writes them, and tells whether there is such a Node. */
  public static boolean write(KubeApi api, String name, Collection<String> marks) {
    String path = "/api/v1/nodes/" + name;
    return api.find(path).map(reply -> api.put(path, marked(reply.body(), marks))).isPresent();
  }

  static JsonObject marked(JsonObject node, Collection<String> marks) {
    JsonObject changed = node.deepCopy();
    JsonArray taints = new JsonArray();
    JsonDocument.objects(node, "spec", "taints").forEach(taints::add);
    for (String mark : marks) {
      String[] parts = mark.split("[=:]", 2);
      if (mark.endsWith("=")) {
        child(child(changed, "metadata"), "labels").addProperty(parts[0], "");
      } else {
        JsonObject taint = new JsonObject();
        taint.addProperty("key", parts[0]);
        taint.addProperty("effect", parts[1]);
        if (!taints.contains(taint)) {
          taints.add(taint);
        }
      }
    }
    child(changed, "spec").add("taints", taints);
    return changed;
  }

  private static JsonObject child(JsonObject parent, String key) {
    if (!parent.has(key)) {
      parent.add(key, new JsonObject());
    }
    return parent.getAsJsonObject(key);
  }

  private static void add(JsonObject node, Map<Master, Set<String>> marks) {
    Stream<String> labels =
        NodeState.ROLES.stream()
            .filter(role -> JsonDocument.has(node, "metadata", "labels", role))
            .map(role -> role + "=");
    Stream<String> taints =
        JsonDocument.objects(node, "spec", "taints").stream()
            .filter(taint -> NodeState.ROLES.contains(JsonDocument.text(taint, "key")))
            .map(taint ->
                JsonDocument.text(taint, "key") + ":" + JsonDocument.text(taint, "effect"));
    NodeState state = NodeState.of(node);
    marks.put(
        new Master(state.name(), state.internalIps().stream().findFirst().orElse("")),
        Stream.concat(labels, taints).collect(Collectors.toSet()));
  }
}
