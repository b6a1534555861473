package io.clusterrecovery.k8s.internal.nodes;

import io.clusterrecovery.Clock;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KnownObjects;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ObjectFeed;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Single looks at how a cluster is. */
public final class ControlPlaneObserver {
  private static final String CONTROLLERS = "kube-controller-manager";

  private final KubeApi api;
  private final Clock clock;
  private Duration ahead = Duration.ZERO;

  public ControlPlaneObserver(KubeApi api, Clock clock) {
    this.api = api;
    this.clock = clock;
  }

  /** Asks whether the API is ready; before Kubernetes 1.16 there was only a question for health. */
  public String readyVersion() {
    try {
      api.ask("/readyz");
    } catch (ApiFailure e) {
      if (!KubeApi.mayLackReadyz(e.status())) {
        throw e;
      }
      api.ask("/healthz");
    }
    Reply version = api.get("/version");
    ahead = version.date().map(d -> Duration.between(clock.now(), d)).orElse(Duration.ZERO);
    return JsonDocument.text(version.body(), "gitVersion");
  }

  /** {@return that time by the API server's clock} */
  Instant serverTime(Instant ofThisRun) {
    return ofThisRun.plus(ahead);
  }

  /** {@return what tells of nodes} */
  ObjectFeed nodes(ObjectFeed.Source feeds, KnownObjects<?> store) {
    return feeds.open(api, clock, "/api/v1/nodes", store);
  }

  /** {@return when the kubelet of that node renewed its lease last, by the host's clock} */
  Optional<Instant> leaseRenewed(String node) {
    return LeaderLock.renewedByNode(api, node);
  }

  /**
   * {@return who leads the controllers; by a lock where there is no lease, as before Kubernetes
   * 1.20}
   */
  Optional<LeaderLock> controllerManager() {
    return LeaderLock.findAll(api, CONTROLLERS, "kube-system").stream()
        .findFirst()
        .map(reply -> LeaderLock.in(reply.body()));
  }
}
