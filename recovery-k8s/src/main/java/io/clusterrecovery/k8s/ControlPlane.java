package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonElement;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ObjectFeed;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.api.WatchedObjects;
import io.clusterrecovery.k8s.internal.csr.ExpectedNode;
import io.clusterrecovery.k8s.internal.nodes.ControlPlaneObserver;
import io.clusterrecovery.k8s.internal.nodes.ControlPlaneRun;
import io.clusterrecovery.k8s.internal.nodes.ControlPlaneSettings;
import io.clusterrecovery.k8s.internal.nodes.MachineIds;
import io.clusterrecovery.k8s.internal.nodes.NodeMarks;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until a control plane works again; changes nothing.
 *
 * <ol>
 *   <li>The API reports that it is ready.
 *   <li>If requested, the controller manager renews its lease.
 *   <li>Each requested node is Ready, has an InternalIP, and has given a sign of life after a given
 *       time. The same holds for the requested number of control plane nodes, which are found by
 *       their labels. The Node object of a lost host comes out of the snapshot with an old Ready
 *       state, which does not count. It does not count for a new machine with the same name either,
 *       if you have given that machine's host.
 * </ol>
 *
 * <p>One watch observes the nodes. Their leases are read only if the Node object is not enough. If
 * an API server goes away in the meantime, or refuses all clients while it starts, the wait
 * continues.
 *
 * <p>The client needs the permissions in {@code docs/permissions/control-plane-role.yaml}.
 *
 * <p>Immutable and thread-safe; safe to run again at any time.
 */
public final class ControlPlane implements RecoveryStep<Readiness> {
  private static final String OPERATION = "await the control plane";

  private final KubeApi api;
  private final ControlPlaneSettings settings;
  private final ObjectFeed.Source feeds;

  private ControlPlane(KubeApi api, ControlPlaneSettings settings, ObjectFeed.Source feeds) {
    this.api = api;
    this.settings = settings;
    this.feeds = feeds;
  }

  /**
   * {@return a builder of a wait for the control plane of a cluster}
   *
   * @param client the client for the API; it is not changed or closed, and each call has its own
   *     time limit
   */
  public static Builder on(ApiClient client) {
    return new Builder(requireNonNull(client, "client"));
  }

  /**
   * {@return whether the API shows a master's node as Ready, with that address and the role of the
   * control plane} Changes nothing, and does not wait for a heartbeat.
   *
   * @throws io.clusterrecovery.RecoveryException if the API cannot be used
   */
  public static boolean hasReadyMaster(ApiClient client, Master master) {
    KubeApi api = KubeApi.of(requireNonNull(client, "client"));
    return new ApiCalls(api, RunContext.standalone())
        .read("read the node " + master.name(), () -> NodeState.find(api, master.name()))
        .filter(node ->
            node.role()
                && node.isReady()
                && MasterIdentity.of(master).hasAnyAddress(node.internalIps()))
        .isPresent();
  }

  /**
   * {@return when the Node of that name was created, by the API server's clock; empty if there is
   * none} Changes nothing.
   *
   * @throws io.clusterrecovery.RecoveryException if the API cannot be used
   */
  public static Optional<Instant> findRegistration(ApiClient client, String node) {
    KubeApi api = KubeApi.of(requireNonNull(client, "client"));
    return new ApiCalls(api, RunContext.standalone())
        .read("read the node " + node, () -> api.find("/api/v1/nodes/" + node))
        .map(reply -> JsonDocument.created(reply.body()));
  }

  /**
   * {@return the authorities whose clients OpenShift's API servers accept, in PEM; empty on another
   * platform, or without the right to read them} Changes nothing.
   *
   * <p>Public only for the SDK's own modules; callers do not need it.
   *
   * @throws io.clusterrecovery.RecoveryException if the API cannot be used
   */
  public static Optional<String> findClientAuthorities(ApiClient client) {
    KubeApi api = KubeApi.of(requireNonNull(client, "client"));
    // See pkg/operator/targetconfigcontroller of openshift/cluster-kube-apiserver-operator.
    String path = "/api/v1/namespaces/openshift-kube-apiserver/configmaps/client-ca";
    return new ApiCalls(api, RunContext.standalone())
        .read("read the clients' authorities", () -> ApiFailure.ifAllowed(() -> api.find(path)))
        .flatMap(found -> found)
        .flatMap(reply -> JsonDocument.at(reply.body(), "data", "ca-bundle.crt"))
        .map(JsonElement::getAsString);
  }

  /**
   * Adds labels and taints to a Node, written as {@link #readMarks} gives them. Tries once.
   *
   * @return why that has failed, such as before the kubelet has registered; empty after success
   */
  public static Optional<String> addMarks(ApiClient client, String node, List<String> marks) {
    try {
      return NodeMarks.write(KubeApi.of(requireNonNull(client, "client")), node, marks)
          ? Optional.empty()
          : Optional.of("its kubelet has not registered");
    } catch (ApiFailure e) {
      return Optional.of(FailureText.of(e));
    }
  }

  /**
   * {@return the Nodes with a master's role or with one of these names, each with the labels and
   * taints of that role} They are written as kubectl takes them: {@code KEY=} and {@code
   * KEY:EFFECT}. Asks once, and changes nothing.
   *
   * @throws io.clusterrecovery.RecoveryException if the API cannot be used
   */
  public static Map<Master, Set<String>> readMarks(ApiClient client, List<Master> masters) {
    try {
      return NodeMarks.read(KubeApi.of(requireNonNull(client, "client")), masters);
    } catch (ApiFailure e) {
      throw ApiProofs.refuseUnlisted(e);
    }
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  /**
   * Waits until the control plane works.
   *
   * @throws RecoveryException if the limit is reached or the API refuses the client; nothing was
   *     changed
   */
  public Readiness awaitReady() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<Readiness> prepare(RunContext run) {
    ControlPlaneObserver looks = new ControlPlaneObserver(api, run.clock());
    Plan.Builder plan = Plan.of(OPERATION, api.address()).note("waits for: " + settings.shown());
    settings.forced().forEach(plan::forced);
    plan.note("API " + apiNow(looks));
    if (api.usesToken()) {
      plan.note(
          "login by token: if the token is newer than the snapshot, use a client certificate");
    }
    MachineIds machines = MachineIds.of(settings.machines());
    machines.byNode().forEach((node, id) -> plan.fact("machine of " + node, id));
    machines.refusals().forEach(plan::refuse);
    return new Prepared<>(
        plan.build(),
        own ->
            new ControlPlaneRun(
                    settings,
                    machines.byNode(),
                    new ControlPlaneObserver(api, own.clock()),
                    own.at("Kubernetes"))
                .awaitReady(feeds));
  }

  /** An API that does not answer yet is what the step is for. */
  private static String apiNow(ControlPlaneObserver looks) {
    try {
      return "ready, " + looks.readyVersion();
    } catch (ApiFailure e) {
      return "not ready: " + PrintableText.text(e.said());
    }
  }

  @Override
  public String toString() {
    return settings.shown() + " at " + api.address();
  }

  /** Collects the settings of the wait. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final Set<String> nodes = new LinkedHashSet<>();
    private final Map<String, RemoteHost> machines = new LinkedHashMap<>();
    private final SetOnce<Integer> controlPlaneNodes = new SetOnce<>("controlPlaneNodes");
    private final SetOnce<Instant> heartbeatAfter = new SetOnce<>("heartbeatAfter");
    private final SetOnce<Instant> controllersAfter = new SetOnce<>("controllersAfter");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");

    private ObjectFeed.Source feeds = WatchedObjects::new;

    private Builder(ApiClient client) {
      this.client = client;
    }

    Builder feeds(ObjectFeed.Source instead) {
      feeds = instead;
      return this;
    }

    /** Adds a node that must be Ready. */
    public Builder node(String name) {
      nodes.add(ExpectedNode.of(requireNonNull(name, "name"), List.of()).name());
      return this;
    }

    /** Adds nodes that must be Ready. */
    public Builder nodes(Collection<String> names) {
      names.forEach(this::node);
      return this;
    }

    /**
     * Adds a node that must be Ready and belong to this machine. Use this if a lost machine had the
     * same node name. The node's machine id is compared with {@code /etc/machine-id} on the host.
     *
     * @param host stays open; the caller closes it
     * @throws IllegalStateException if the machine of that node was already given
     */
    public Builder machine(String node, RemoteHost host) {
      requireNonNull(host, "host");
      node(node);
      if (machines.putIfAbsent(node, host) != null) {
        throw new IllegalStateException("the machine of " + node + " was given already");
      }
      return this;
    }

    /**
     * Sets how many control plane nodes must be Ready, 1 or more. Nodes are found by either of the
     * control plane labels. Node objects of lost hosts may still exist.
     */
    public Builder controlPlaneNodes(int atLeast) {
      if (atLeast < 1) {
        throw new IllegalArgumentException("controlPlaneNodes must be 1 or more, was " + atLeast);
      }
      controlPlaneNodes.set(atLeast);
      return this;
    }

    /**
     * Sets the time after which a node must have given a sign of life, by this machine's clock;
     * required with nodes. A node whose heartbeat changes during the wait counts as well, even if
     * the host's clock is wrong.
     */
    public Builder heartbeatAfter(Instant time) {
      heartbeatAfter.set(time);
      return this;
    }

    /**
     * Waits for the controller manager too. It must have renewed its lease after this time, by this
     * machine's clock.
     */
    public Builder controllersAfter(Instant time) {
      controllersAfter.set(time);
      return this;
    }

    /** Sets how long the whole wait may take, more than zero; 15 min by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /**
     * {@return the wait}
     *
     * @throws IllegalStateException if nodes are asked for without {@link #heartbeatAfter}
     */
    public ControlPlane build() {
      ControlPlaneSettings settings =
          new ControlPlaneSettings(
              List.copyOf(nodes),
              machines,
              controlPlaneNodes.or(0),
              heartbeatAfter.optional(),
              controllersAfter.optional(),
              limit.or(ControlPlaneSettings.LIMIT));
      if (settings.asksForNodes()) {
        heartbeatAfter.required();
      }
      return new ControlPlane(KubeApi.of(client), settings, feeds);
    }

    @Override
    public String toString() {
      return "ControlPlane at " + client.getBasePath() + ", not built yet";
    }
  }
}
