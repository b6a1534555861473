package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonObject;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Takes a lease that has not run out as the proof that its holder works. Only reads. */
public record LeaseProofs(KubeApi api, Master master) {
  /** The default of --node-monitor-grace-period. */
  private static final int HEARTBEAT_SECONDS = 40;

  public Link controllerManager() {
    return asked(
        Part.CONTROLLER_MANAGER,
        () -> leader(Part.CONTROLLER_MANAGER, "kube-controller-manager", "kube-system"));
  }

  /** OpenShift's namespace is in cluster-kube-scheduler-operator's {@code defaultconfig.yaml}. */
  public Link scheduler() {
    return asked(
        Part.SCHEDULER,
        () -> leader(Part.SCHEDULER, "kube-scheduler", "kube-system", "openshift-kube-scheduler"));
  }

  public Link node() {
    return asked(
        Part.NODE,
        () ->
            findNode()
                .map(NodeState::of)
                .map(this::prove)
                .orElseGet(() ->
                    link(
                        Part.NODE,
                        State.UNDEFINED,
                        "Kubernetes has no Node with this name or address.")));
  }

  /**
   * {@return the master's Node} Under another name, it needs a master's label, or a place among the
   * first 500.
   */
  public Optional<JsonObject> findNode() {
    return ApiFailure.ifAllowed(() -> api.find("/api/v1/nodes/" + master.name()))
        .flatMap(reply -> reply)
        .map(Reply::body)
        .or(() ->
            Stream.concat(NodeState.ROLES.stream(), Stream.of(""))
                .flatMap(label ->
                    JsonDocument.objects(
                        api.get("/api/v1/nodes", "labelSelector", label, "limit", "500").body(),
                        "items")
                        .stream())
                .filter(node -> NodeState.of(node).isOf(master))
                .max(Comparator.comparing(node -> NodeState.of(node).isReady())));
  }

  private Link prove(NodeState node) {
    if (!node.isReady()) {
      Link failed =
          link(
              Part.NODE,
              State.NOT_READY,
              "The Node %s is not Ready: \"%s\""
                  .formatted(node.name(), LogQuotes.clean(node.reason())));
      return findCure(node.reason()).map(failed::withCure).orElse(failed);
    }
    return LeaderLock.find(api, "kube-node-lease", node.name())
        .map(lease -> judge(Part.NODE, lease))
        .or(() -> proveByHeartbeat(node))
        .orElseGet(() ->
            link(Part.NODE, State.NOT_READY, "The Node %s has no lease.".formatted(node.name())));
  }

  /** The words are those of the kubelet's pkg/kubelet/runtime.go and pleg/generic.go. */
  static Optional<String> findCure(String condition) {
    if (condition.contains("container runtime is down")
        || condition.contains("PLEG is not healthy")) {
      return Optional.of(
          "The container runtime does not answer the kubelet in time. Look at the host's load, and at the runtime's log.");
    }
    return condition.contains("NetworkReady=false")
        ? Optional.of(
            "The container runtime has no network plugin. Make the plugin's pod run on this host, or put its configuration back, usually into /etc/cni/net.d.")
        : Optional.empty();
  }

  /**
   * Kubelets have leases since 1.14 (the feature gate NodeLease). Before, they post their status
   * every 10 s.
   */
  private Optional<Link> proveByHeartbeat(NodeState node) {
    if (!node.kubeletVersion().matches("v1\\.1[0-3]\\..*")) {
      return Optional.empty();
    }
    return node.heartbeat()
        .map(last -> {
          long age =
              Duration.between(last, api.get("/version").date().orElseGet(Instant::now))
                  .toSeconds();
          return age > HEARTBEAT_SECONDS
              ? link(
                  Part.NODE,
                  State.NOT_READY,
                  "The Node %s has last reported %s s ago.".formatted(node.name(), age))
              : link(Part.NODE, State.PROVEN).withRenewal(last);
        });
  }

  private Link leader(Part part, String name, String... namespaces) {
    return LeaderLock.findAll(api, name, namespaces).stream()
        .map(lock -> judge(part, lock))
        .reduce((first, other) -> first.isProven() ? first : other)
        .orElseGet(
            () -> link(part, State.UNDEFINED, "Kubernetes has no lease %s.".formatted(name)));
  }

  /** A leader calls itself HOSTNAME_UUID (cmd/kube-controller-manager/app/controllermanager.go). */
  private Link judge(Part part, Reply lease) {
    LeaderLock lock = LeaderLock.in(lease.body());
    String name = JsonDocument.namespace(lease.body()) + "/" + JsonDocument.name(lease.body());
    if (lock.holder().isEmpty() || lock.renewed().isEmpty()) {
      return link(part, State.NOT_READY, "Nobody holds the lease %s.".formatted(name));
    }
    long age =
        Duration.between(lock.renewed().get(), lease.date().orElseGet(Instant::now)).toSeconds();
    long lasts = lock.lasts().toSeconds();
    if (age > lasts) {
      return link(
          part,
          State.NOT_READY,
          "The lease %s lasts %s s, and was last renewed %s s ago.".formatted(name, lasts, age));
    }
    Link proven = link(part, State.PROVEN);
    boolean own =
        part == Part.NODE || shortName(lock.holder()).equalsIgnoreCase(shortName(master.name()));
    return own ? proven.withRenewal(lock.renewed().get()) : proven;
  }

  private static String shortName(String name) {
    return name.replaceFirst("[._].*", "");
  }

  private Link asked(Part part, Supplier<Link> proof) {
    try {
      return proof.get();
    } catch (ApiFailure e) {
      return link(
          part, State.UNKNOWN, "The SDK cannot ask: %s.".formatted(LogQuotes.clean(e.said())));
    }
  }

  private Link link(Part part, State state, String... evidence) {
    return Link.of(master.name(), part, state, evidence);
  }
}
