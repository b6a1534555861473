package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Node and the lease under the name of a host that was declared lost. This is the one rule for
 * whether its Node, its pods or its Machine may be deleted.
 *
 * @param node the Node object, if there is one
 * @param renewed when the node's lease was renewed last
 */
public record LostNode(String name, Optional<JsonObject> node, Optional<Instant> renewed) {
  private static final String NODES = "/api/v1/nodes/";

  /** The verdict on the Node object. Only a stale one may be deleted. */
  public enum State {
    /** There is none. */
    GONE,
    /** It is younger than the restore, so it belongs to a new master of the same name. */
    NEW,
    /** Its kubelet reports, although the host was declared lost. */
    ALIVE,
    /** Its host has left it behind. */
    STALE
  }

  /** Reads the node's lease and the Node. */
  public static LostNode read(KubeApi api, String name) {
    Optional<Instant> renewed = LeaderLock.renewedByNode(api, name);
    return new LostNode(name, api.find(NODES + name).map(Reply::body), renewed);
  }

  /** Does the same for a client that need not have the right to read nodes. */
  public static LostNode readAsAllowed(KubeApi api, String name) {
    return ApiFailure.ifAllowed(() -> read(api, name))
        .orElseGet(() -> new LostNode(name, Optional.empty(), LeaderLock.renewedByNode(api, name)));
  }

  /**
   * {@return what the Node object is}
   *
   * @param restoredAt by the API server's clock
   */
  public State state(Instant restoredAt) {
    if (node.isEmpty()) {
      return State.GONE;
    }
    if (JsonDocument.created(node.get()).isAfter(restoredAt)) {
      return State.NEW;
    }
    return isAlive(restoredAt) ? State.ALIVE : State.STALE;
  }

  /**
   * {@return the kubelet's last sign of life} A kubelet that dies just after it has registered
   * leaves no lease.
   */
  public Optional<Instant> lastReport() {
    return Stream.of(renewed, node.flatMap(object -> NodeState.of(object).heartbeat()))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder());
  }

  /** {@return whether a kubelet has reported after the restore, and has not fallen silent since} */
  public boolean isAlive(Instant restoredAt) {
    return lastReport().stream()
        .filter(restoredAt::isBefore)
        .anyMatch(sign -> silentSince().filter(sign::isBefore).isEmpty());
  }

  /**
   * The node controller sets Ready to Unknown when a kubelet stops reporting (kubernetes.io, "Node
   * Status", Conditions).
   */
  private Optional<Instant> silentSince() {
    return node.map(object -> JsonDocument.condition(object, "Ready"))
        .filter(ready -> JsonDocument.text(ready, "status").equals("Unknown"))
        .flatMap(ready -> JsonDocument.time(ready, "lastTransitionTime"));
  }

  /** {@return the deletion of the very Node object that was seen} */
  public ApiWrite deletion() {
    return ApiWrite.Delete.of(NODES + name, node.orElseThrow());
  }

  /** {@return why nothing of a living node is deleted} */
  public static Refusal refusal(String name) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "The node %s was declared lost, but its kubelet has reported to the cluster since."
            .formatted(name),
        "Do not declare this host lost. Or power it off, wait until the node is NotReady (about a"
            + " minute), and try again.");
  }
}
