package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Instant;
import java.util.Optional;

/**
 * A leader's lock: a lease, or as Kubernetes had it before leases, an annotation of a ConfigMap or
 * Endpoints object.
 *
 * @param holder who holds it
 * @param renewed when it was renewed last, by the holder's clock
 */
public record LeaderLock(String holder, Optional<Instant> renewed) {
  public static final String ANNOTATION = "control-plane.alpha.kubernetes.io/leader";

  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";
  public static final String NODE_LEASES = LEASES + "kube-node-lease/leases";

  /** {@return the lease of that name, if there is one} */
  public static Optional<LeaderLock> lease(KubeApi api, String namespace, String name) {
    return find(api, namespace, name).map(reply -> ofLease(reply.body()));
  }

  static Optional<Reply> find(KubeApi api, String namespace, String name) {
    return api.find(LEASES + namespace + "/leases/" + name);
  }

  /** {@return when the kubelet of that node renewed its lease last, by the host's clock} */
  public static Optional<Instant> renewedByNode(KubeApi api, String node) {
    return lease(api, "kube-node-lease", node).flatMap(LeaderLock::renewed);
  }

  /** {@return what that lease says} */
  public static LeaderLock ofLease(JsonObject lease) {
    return new LeaderLock(
        JsonDocument.text(lease, "spec", "holderIdentity"),
        JsonDocument.time(lease, "spec", "renewTime"));
  }

  /** {@return the lock of that object, if it has one} */
  public static Optional<LeaderLock> of(JsonObject object) {
    String text = JsonDocument.text(object, "metadata", "annotations", ANNOTATION);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      JsonObject leader = JsonParser.parseString(text).getAsJsonObject();
      return Optional.of(
          new LeaderLock(
              JsonDocument.text(leader, "holderIdentity"), JsonDocument.time(leader, "renewTime")));
    } catch (JsonParseException | IllegalStateException e) {
      // Somebody else's annotation of that name is not a lock.
      return Optional.empty();
    }
  }

  public boolean isRenewedAfter(Instant time) {
    return renewed.filter(time::isBefore).isPresent();
  }
}
