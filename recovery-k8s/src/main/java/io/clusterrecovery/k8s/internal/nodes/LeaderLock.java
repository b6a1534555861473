package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A leader's lock: a lease, or as Kubernetes had it before leases, an annotation of a ConfigMap or
 * Endpoints object.
 *
 * @param holder who holds it
 * @param renewed when it was renewed last, by the holder's clock
 * @param acquired when its holder got it
 * @param lasts how long a renewal holds
 */
public record LeaderLock(
    String holder, Optional<Instant> renewed, Optional<Instant> acquired, Duration lasts) {
  public static final String ANNOTATION = "control-plane.alpha.kubernetes.io/leader";

  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";
  private static final List<String> KINDS =
      List.of(
          LEASES + "%s/leases/%s",
          "/api/v1/namespaces/%s/configmaps/%s",
          "/api/v1/namespaces/%s/endpoints/%s");
  public static final String NODE_LEASES = LEASES + "kube-node-lease/leases";

  /** {@return the lease of that name, if there is one} */
  public static Optional<LeaderLock> lease(KubeApi api, String namespace, String name) {
    return find(api, namespace, name).map(reply -> ofLease(reply.body()));
  }

  static Optional<Reply> find(KubeApi api, String namespace, String name) {
    return api.find(LEASES + namespace + "/leases/" + name);
  }

  /**
   * {@return the objects that hold the lock of that name in these namespaces} They are leases, or
   * if there is none, the ConfigMaps and Endpoints that components used before Kubernetes 1.20.
   */
  static List<Reply> findAll(KubeApi api, String name, String... namespaces) {
    for (String kind : KINDS) {
      List<Reply> found =
          Stream.of(namespaces)
              .flatMap(space -> api.find(kind.formatted(space, name)).stream())
              .filter(reply -> isIn(reply.body()))
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  /** {@return the paths at which a lock in kube-system can be, the lease first} */
  public static List<String> pathsOf(String name) {
    return KINDS.stream().map(kind -> kind.formatted("kube-system", name)).toList();
  }

  /**
   * {@return whether an object at such a path is a lock} Of these kinds, only a lease has a spec.
   */
  public static boolean isIn(JsonObject object) {
    return object.has("spec") || of(object).isPresent();
  }

  /** {@return the lock in a lease, or in another object's annotation} */
  public static LeaderLock in(JsonObject object) {
    return of(object).orElseGet(() -> ofLease(object));
  }

  /** {@return when the kubelet of that node renewed its lease last, by the host's clock} */
  public static Optional<Instant> renewedByNode(KubeApi api, String node) {
    return lease(api, "kube-node-lease", node).flatMap(LeaderLock::renewed);
  }

  /** {@return what that lease says} */
  public static LeaderLock ofLease(JsonObject lease) {
    return read(
        JsonDocument.at(lease, "spec")
            .map(JsonElement::getAsJsonObject)
            .orElseGet(JsonObject::new));
  }

  /** Both forms have the same fields (client-go, tools/leaderelection/resourcelock). */
  private static LeaderLock read(JsonObject fields) {
    return new LeaderLock(
        JsonDocument.text(fields, "holderIdentity"),
        JsonDocument.time(fields, "renewTime"),
        JsonDocument.time(fields, "acquireTime"),
        Duration.ofSeconds(
            JsonDocument.at(fields, "leaseDurationSeconds")
                .map(JsonElement::getAsLong)
                .orElse(0L)));
  }

  /** {@return the lock of that object, if it has one} */
  public static Optional<LeaderLock> of(JsonObject object) {
    String text = JsonDocument.text(object, "metadata", "annotations", ANNOTATION);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(read(JsonParser.parseString(text).getAsJsonObject()));
    } catch (JsonParseException
        | IllegalStateException
        | NumberFormatException
        | UnsupportedOperationException e) {
      // Somebody else's annotation of that name is not a lock.
      return Optional.empty();
    }
  }

  public boolean isRenewedAfter(Instant time) {
    return renewed.filter(time::isBefore).isPresent();
  }
}
