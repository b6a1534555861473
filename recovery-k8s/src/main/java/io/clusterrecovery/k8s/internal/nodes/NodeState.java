package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A node as the API shows it.
 *
 * @param role whether its labels say that it is of the control plane
 * @param ready the status of its Ready condition, "" if it has none
 * @param reason what the Ready condition says besides
 * @param heartbeat when its kubelet last said how it is, by the host's clock
 * @param machineId the id of the machine whose kubelet wrote it, "" if it doesn't say
 */
public record NodeState(
    String name,
    boolean role,
    String ready,
    String reason,
    Optional<Instant> heartbeat,
    String machineId,
    List<String> internalIps,
    String kubeletVersion) {
  /** The labels of a master. */
  public static final List<String> ROLES =
      List.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

  /** Reads a Node object. */
  public static NodeState of(JsonObject node) {
    JsonObject ready = JsonDocument.condition(node, "Ready");
    return new NodeState(
        JsonDocument.name(node),
        ROLES.stream().anyMatch(role -> JsonDocument.has(node, "metadata", "labels", role)),
        JsonDocument.text(ready, "status"),
        PrintableText.text(
            JsonDocument.text(ready, "reason") + " " + JsonDocument.text(ready, "message")),
        JsonDocument.time(ready, "lastHeartbeatTime"),
        JsonDocument.text(node, "status", "nodeInfo", "machineID"),
        JsonDocument.addresses(node, "InternalIP"),
        JsonDocument.text(node, "status", "nodeInfo", "kubeletVersion"));
  }

  /** {@return the node of that name, if there is one} */
  public static Optional<NodeState> find(KubeApi api, String name) {
    return api.find("/api/v1/nodes/" + name).map(reply -> of(reply.body()));
  }

  /** {@return whether its kubelet says that it is Ready} */
  public boolean isReady() {
    return ready.equals("True");
  }

  /** {@return whether it has that master's name or address} */
  public boolean isOf(Master master) {
    return MasterIdentity.of(master).hasNode(name, internalIps);
  }
}
