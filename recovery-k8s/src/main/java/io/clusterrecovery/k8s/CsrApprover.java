package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ObjectFeed;
import io.clusterrecovery.k8s.internal.api.WatchedObjects;
import io.clusterrecovery.k8s.internal.csr.ClusterRequester;
import io.clusterrecovery.k8s.internal.csr.CsrExecution;
import io.clusterrecovery.k8s.internal.csr.CsrJudge;
import io.clusterrecovery.k8s.internal.csr.CsrObserver;
import io.clusterrecovery.k8s.internal.csr.CsrPlanner;
import io.clusterrecovery.k8s.internal.csr.CsrSettings;
import io.clusterrecovery.k8s.internal.csr.ExistingNodes;
import io.clusterrecovery.k8s.internal.csr.ExpectedNode;
import io.clusterrecovery.k8s.internal.csr.ExpectedNodes;
import io.clusterrecovery.k8s.internal.csr.Judgement;
import io.clusterrecovery.k8s.internal.csr.KubeletHosts;
import io.clusterrecovery.k8s.internal.csr.Permissions;
import io.clusterrecovery.k8s.internal.csr.Readmission;
import io.clusterrecovery.k8s.internal.csr.RequesterRule;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Approves the client certificate request and then the serving certificate request of each expected
 * node, and no other requests. The goal is that the request for which each expected node now waits
 * is issued.
 *
 * <pre>{@code
 * CsrApprover approver =
 *     CsrApprover.on(api).expectNode("master-3", "10.0.0.13").createdAfter(restoredAt).build();
 * Plan plan = approver.plan(); // changes nothing; show it to a person
 * CsrReport approved = approver.approve(plan);
 * }</pre>
 *
 * <ol>
 *   <li>A list of small named rules checks every request of the cluster. One watch reports changes,
 *       and then the requests of expected nodes are checked again.
 *   <li>A request is approved if all rules hold and no other request of the node with another key
 *       has arrived during the {@linkplain Builder#rivalWait wait for rivals}. The approval applies
 *       only to the version of the request that was checked.
 *   <li>This continues until both certificates of each node are issued. Then everything is read
 *       back, and the issued certificates are compared with the requests.
 * </ol>
 *
 * <p>A request that breaks a rule stays pending. It is never denied, because a denial cannot be
 * undone. If a node waits for such a serving request, the approval fails at once with the reason.
 * If several requests of one node have different keys, none of them is approved, because the API
 * does not show which one comes from the kubelet. To solve this, give the node's host, or use
 * {@link Builder#approveRequest} or {@link Builder#allowNewest}.
 *
 * <p>A client request for an existing Node stays pending, unless its old host is {@linkplain
 * Builder#lost lost} or the node is {@linkplain Builder#readmitNode readmitted}.
 *
 * <p>Clusters older than Kubernetes 1.19 use {@code v1beta1}. Before 1.18, requests have no signer
 * name; then usages, subject and names show the kind of the request.
 *
 * <p>The client needs the permissions in {@code docs/permissions/csr-approver-role.yaml}. If one is
 * missing that every approval needs, the plan refuses.
 *
 * <p>Immutable and thread-safe. Safe to run again. Kubernetes deletes issued requests after an
 * hour; then a node counts as done if its kubelet has reported from an expected address since
 * {@link Builder#createdAfter}, and is not that of a lost host.
 *
 * <p>A Node from before {@code createdAfter} counts as done only if it is also Ready. A new kubelet
 * can take an old Node over, as after {@code kubeadm reset}. If somebody else approves its client
 * request, the wait ends when the kubelet reports from an expected address.
 *
 * <p>kubeadm's kubelets ask with a bootstrap token, OpenShift's as the service account {@code
 * node-bootstrapper}, and those of RKE2 and k3s not at all. For another identity, set {@code
 * requester}. Without the node's host or {@code get} on {@code nodes/proxy}, the approver may not
 * know whether kubelets request serving certificates, and waits one minute for one; {@code
 * awaitServing} waits longer. Do not grant {@code nodes/proxy} for this: it also permits running
 * commands in pods.
 *
 * <p>If new hosts ran during an interrupted restore, give {@code createdAfter} the time at which
 * that restore began.
 *
 * <p>Masters are readmitted before workers. A worker that does not return in time becomes a task. A
 * missing master, rival keys or a rejected serving request fail the approval, after all other nodes
 * are done.
 */
public final class CsrApprover implements RecoveryStep<CsrReport> {
  private static final String GIVEN_TIME = "given-time";

  private final KubeApi api;
  private final CsrSettings settings;
  private final ObjectFeed.Source feeds;
  private final boolean readmitting;
  private final List<String> warnings;

  /** Plans an approval that gets its nodes or its time only then. */
  private final Optional<Function<RunContext, Prepared<CsrReport>>> filled;

  private CsrApprover(
      KubeApi api,
      CsrSettings settings,
      ObjectFeed.Source feeds,
      boolean readmitting,
      List<String> warnings,
      Optional<Function<RunContext, Prepared<CsrReport>>> filled) {
    this.filled = filled;
    this.warnings = warnings;
    this.api = api;
    this.settings = settings;
    this.feeds = feeds;
    this.readmitting = readmitting;
  }

  /**
   * {@return a builder of an approver for a cluster}
   *
   * @param client the client for the API; it is not changed or closed, and each call has its own
   *     time limit
   */
  public static Builder on(ApiClient client) {
    return new Builder(requireNonNull(client, "client"));
  }

  @Override
  public String operation() {
    return CsrPlanner.OPERATION;
  }

  /**
   * Approves the expected requests, and returns when each node's certificates are issued.
   *
   * @return every request that was seen, with the verdict of every rule
   * @throws RecoveryException if the API cannot be used, if it is unclear which request comes from
   *     a kubelet, if a node's serving request breaks a rule, or if a wait reaches its limit;
   *     approvals that were already given stay, and a new run continues from there
   */
  public CsrReport approve() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * Approves the expected requests exactly as that plan says. The plan names nodes, not requests:
   * it also covers a node's requests that arrive later.
   *
   * @throws RecoveryException with the code {@code PLAN_DRIFTED} and the differences, if the
   *     cluster no longer matches the plan; or as {@link #approve()}
   */
  public CsrReport approve(Plan accepted) {
    return RunContext.standalone().carryOut(this, accepted);
  }

  @Override
  public Prepared<CsrReport> prepare(RunContext run) {
    Composition.Earlier earlier =
        Composition.declare(run, () -> settings.describe(readmitting, firstGivenTime(run)));
    if (filled.isPresent()) {
      return filled.get().apply(run);
    }
    Optional<Instant> since =
        run.remembered(GIVEN_TIME)
            .map(Instant::parse)
            .or(settings::createdAfter)
            .or(earlier::restoredAt);
    if (earlier.willRestore() || (since.isEmpty() && earlier.mayRestore())) {
      return Composition.defer(planBeforeRestore(), "etcd is restored first");
    }
    return prepare(
        run,
        since.orElseThrow(() ->
            Refusals.refused(
                Code.STEP_REFUSED,
                "The approval takes the requests since the restore, but no restore comes before it.",
                "Add it to a runbook behind the restore, or give the time with createdAfter(…).")));
  }

  /** A program that gives the present time has another one when it resumes. The first counts. */
  private Optional<String> firstGivenTime(RunContext run) {
    return settings.createdAfter().map(time -> run.once(GIVEN_TIME, time::toString));
  }

  /** The API is down, but the nodes' hosts can be asked. */
  private Plan planBeforeRestore() {
    Plan expected = CsrPlanner.beforeRestore(api.address(), settings);
    Plan.Builder plan = expected.toBuilder();
    warnings.forEach(plan::warn);
    for (RemoteHost host : settings.hosts().values()) {
      try {
        HostPrograms.refusal(host).ifPresent(plan::refuse);
      } catch (RecoveryException e) {
        Refusals.reasons(e).forEach(plan::refuse);
      }
    }
    return plan.build();
  }

  private Prepared<CsrReport> prepare(RunContext run, Instant since) {
    ApiCalls calls = new ApiCalls(api, run);
    CsrApi csrs = calls.read("discover the API", () -> CsrApi.discover(api));
    CsrObserver observer = observer(csrs, run.clock());
    Instant limit = calls.read("compare clocks", () -> createdAfter(since, run, observer));
    RequesterRule requester =
        settings
            .requester()
            .orElseGet(() -> calls.read("ask who requests", () -> ClusterRequester.of(api)));
    CsrJudge judge = new CsrJudge(settings, limit, requester);
    Permissions permissions = new Permissions(api);
    List<String> denied =
        calls.read("ask for permissions", () -> permissions.missingToApprove(csrs));
    boolean mayRequest =
        !settings.hosts().isEmpty() && calls.read("ask for permissions", permissions::mayRequest);
    if (readmitting) {
      return new Readmission(api, csrs, observer, new ExistingNodes(api, run.clock(), feeds), judge)
          .prepare(run, denied, mayRequest);
    }
    Judgement seen = calls.read("list certificate requests", () -> judge.judge(observer.readAll()));
    List<String> todo =
        settings.names().stream()
            .filter(n -> run.remembered(CsrExecution.ISSUED + n).isEmpty())
            .toList();

    Plan own = CsrPlanner.plan(api.address(), judge, todo, seen, denied, mayRequest);
    Plan.Builder plan = own.toBuilder();
    warnings.forEach(plan::warn);
    return new Prepared<>(
        plan.build(),
        acting ->
            new CsrExecution(api, csrs, observer, judge, todo, mayRequest, acting.at("kubelets"))
                .approve());
  }

  private CsrObserver observer(CsrApi csrs, Clock clock) {
    Set<String> nodes = settings.nodes().keySet();
    return new CsrObserver(
        api, csrs, clock, nodes, feeds, new KubeletHosts(settings.hosts(), clock));
  }

  /** The limit by the API server's clock; a resumed run keeps the first. */
  private static Instant createdAfter(Instant since, RunContext run, CsrObserver observer) {
    Instant limit = observer.askTime().earliest(since, run.clock());
    return Instant.parse(run.once("created-after", limit::toString));
  }

  @Override
  public String toString() {
    return CsrPlanner.OPERATION
        + " of "
        + String.join(", ", settings.names())
        + " at "
        + api.address();
  }

  /** Collects the settings of an approver. Each setter may be called once. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final Map<String, ExpectedNode> nodes = new LinkedHashMap<>();
    private final Set<String> readmitted = new LinkedHashSet<>();
    private final Set<String> lost = new LinkedHashSet<>();
    private final Set<String> named = new LinkedHashSet<>();
    private final Map<String, RemoteHost> hosts = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private boolean newest;
    private boolean withoutHost;
    private boolean serving;
    private final SetOnce<Optional<Instant>> createdAfter = new SetOnce<>("createdAfter");
    private final SetOnce<Requester> requester = new SetOnce<>("requester");
    private final SetOnce<Duration> rivalWait = new SetOnce<>("rivalWait");
    private final SetOnce<Duration> clientLimit = new SetOnce<>("clientLimit");
    private final SetOnce<Duration> servingLimit = new SetOnce<>("servingLimit");

    private ObjectFeed.Source feeds = WatchedObjects::new;
    private @Nullable Filling<Builder> filling;

    static {
      Filling.accessBy(Builder.class, (builder, filling) -> builder.filling = filling);
    }

    private Builder(ApiClient client) {
      this.client = client;
    }

    Builder feeds(ObjectFeed.Source instead) {
      feeds = instead;
      return this;
    }

    /**
     * Adds an expected node. Call this once for each node.
     *
     * @param name the node's name, as its kubelet registers it; also one of its DNS names
     * @param address an IP address or DNS name that its serving certificate may contain
     * @param more further addresses; a request with any other address is not approved
     * @throws IllegalArgumentException if the name cannot be a node's name, or an address is
     *     neither an IP address nor a DNS name
     * @throws IllegalStateException if that node is already expected
     */
    public Builder expectNode(String name, String address, String... more) {
      List<String> addresses = new ArrayList<>(List.of(more));
      addresses.add(requireNonNull(address, "address"));
      return add(name, addresses);
    }

    /**
     * Adds an expected node whose host can be reached. A kubelet without a client certificate is
     * then given one: its key is made on the host and never leaves it, and the kubelet is
     * restarted. So nobody has to wait for rivals. This needs root and openssl on the host, and
     * permission to create certificate requests.
     *
     * <p>Otherwise a request counts only if it was created after the kubelet was started, or if its
     * key is on the host's disk. A kubelet that pauses before it asks is restarted.
     *
     * @param host stays open; the caller closes it
     */
    public Builder expectNode(String name, List<String> addresses, RemoteHost host) {
      requireNonNull(host, "host");
      if (addresses.isEmpty()) {
        throw new IllegalArgumentException("node " + name + " has no address");
      }
      String[] more = addresses.subList(1, addresses.size()).toArray(String[]::new);
      expectNode(name, addresses.get(0), more);
      hosts.put(name, host);
      return this;
    }

    /**
     * Adds an existing Node whose kubelet's certificates have expired. Call this once for each
     * node, in place of {@link #expectNode}; {@link #createdAfter} is then optional.
     *
     * <p>Its client request passes only while its lease is stale, and its serving request only with
     * the addresses that the Node has in the plan. Of these it gets none of another Node or of the
     * API, and if it has a Machine, only those of that Machine. All other rules stay. Name only
     * nodes whose kubelets run: a stranger's request for a dead node has no rival.
     *
     * <p>Masters come first. The approval ends when the nodes are Ready. A worker that does not
     * come back is no failure: it becomes a task of the run, and {@link CsrReport#nodes()} lacks
     * it.
     *
     * <p>One approver takes either new or existing nodes. A report names these further rules:
     *
     * <ul>
     *   <li>{@code stale-lease}: for a client request, the Node's lease is over a minute old, in
     *       the plan and at the approval. The host's clock may be wrong, so the Node must also be
     *       {@code Unknown}, or the lease must stay the same for 25 s, or the host must confirm the
     *       key. For a serving request, the kubelet must report.
     *   <li>{@code names-of-node} and {@code foreign-names}: the request has only the addresses
     *       described above.
     *   <li>{@code key-on-host}: with a host, the client key was made there. The SDK makes one only
     *       if the certificate is missing, or is this node's and has expired.
     *   <li>{@code still-awaited}: the request is younger than 15 minutes, after which a kubelet
     *       asks again. Kubelets' pending requests of over 30 minutes are not read or reported.
     * </ul>
     *
     * @throws IllegalArgumentException if the name cannot be a node's name
     * @throws IllegalStateException if that node was already added
     */
    public Builder readmitNode(String name) {
      add(name, List.of());
      readmitted.add(name);
      return this;
    }

    /**
     * Adds such a Node whose host can be reached. Only a client request whose key is on that host
     * passes. If the kubelet's certificate has expired or is missing, a key is made there, and the
     * kubelet is restarted with the new certificate. This needs root and openssl on the host, and
     * permission to create certificate requests.
     *
     * @param host stays open; the caller closes it
     */
    public Builder readmitNode(String name, RemoteHost host) {
      requireNonNull(host, "host");
      readmitNode(name);
      hosts.put(name, host);
      return this;
    }

    private Builder add(String name, List<String> addresses) {
      ExpectedNode node = ExpectedNode.of(requireNonNull(name, "name"), addresses);
      if (nodes.putIfAbsent(name, node) != null) {
        throw new IllegalStateException("node " + name + " is expected already");
      }
      return this;
    }

    /**
     * Sets the start of this recovery, such as the time at which the restore was verified. This or
     * {@link #createdAfterRestore()} is required. Older requests are ignored. Use this machine's
     * clock; the difference to the API server's clock is taken into account.
     */
    public Builder createdAfter(Instant time) {
      createdAfter.set(Optional.of(requireNonNull(time, "createdAfter")));
      return this;
    }

    /**
     * Takes the time from the restore that comes before this step in its {@link
     * io.clusterrecovery.Runbook}, in place of {@link #createdAfter}. A resumed run keeps that
     * time. Without such a restore, the plan refuses.
     */
    public Builder createdAfterRestore() {
      createdAfter.set(Optional.empty());
      return this;
    }

    /**
     * Sets the user that may request client certificates. By default, the kind of the cluster
     * decides: {@link Requester#openShiftNodeBootstrapper()} on OpenShift, {@link
     * Requester#rke2AndK3s()} on RKE2 and k3s, else {@link Requester#bootstrapTokens()}.
     */
    public Builder requester(Requester requester) {
      this.requester.set(requester);
      return this;
    }

    /**
     * Waits for a serving certificate request of each node in any case. By default, requests are
     * awaited only if kubelets of this cluster make them: those with {@code serverTLSBootstrap}.
     * Needed only if this client may not read a kubelet's configuration, and requests take longer
     * than a minute.
     */
    public Builder awaitServing() {
      serving = true;
      return this;
    }

    /**
     * Declares that the old hosts with these names are lost. Then a new host may use the name, even
     * if an older Node or Machine object with this name exists. A node that asks for its own
     * serving certificate does not need this.
     */
    public Builder lost(String... names) {
      lost.addAll(List.of(names));
      return this;
    }

    /**
     * Selects the request to approve if several requests of one node have different keys. This
     * overrides a safety check, so the plan and the report show it. All other rules must still
     * hold.
     */
    public Builder approveRequest(String name) {
      named.add(requireNonNull(name, "name"));
      return this;
    }

    /**
     * Approves the newest request if several requests of one node have different keys, and no newer
     * one arrives during the {@linkplain #rivalWait wait for rivals}. This overrides a safety
     * check, because everybody with a bootstrap token can create the newest request. The plan and
     * the report show it. All other rules must still hold.
     */
    public Builder allowNewest() {
      newest = true;
      return this;
    }

    /**
     * Approves the client request of a new node whose host was not given, if no rival arrives
     * during the {@linkplain #rivalWait wait for rivals}. If its kubelet is late, anybody with a
     * bootstrap token can get that node's certificate. A call with an accepted plan does not need
     * this.
     */
    public Builder acceptRequestsWithoutHost() {
      withoutHost = true;
      return this;
    }

    /**
     * Sets how long to wait for rivals: other requests of the same node with another key. 10 s by
     * default. A shorter time overrides a safety check, so the plan and the report show it.
     */
    public Builder rivalWait(Duration wait) {
      rivalWait.set(Limits.notNegative("rivalWait", wait));
      return this;
    }

    /** Sets how long to wait for the client certificates, more than zero; 20 min by default. */
    public Builder clientLimit(Duration limit) {
      clientLimit.set(Limits.positive("clientLimit", limit));
      return this;
    }

    /**
     * Sets how long to wait for the serving certificates after that, more than zero; 10 min by
     * default.
     */
    public Builder servingLimit(Duration limit) {
      servingLimit.set(Limits.positive("servingLimit", limit));
      return this;
    }

    /**
     * Adds a warning to the plan for expected nodes, such as one about the platform.
     *
     * <p>Public only for the SDK's own modules; callers do not need it.
     */
    public Builder warn(String warning) {
      warnings.add(requireNonNull(warning, "warning"));
      return this;
    }

    /**
     * {@return the approver}
     *
     * @throws IllegalStateException if no node is expected, two nodes share an address, or {@link
     *     #createdAfter} is missing; or if {@link #readmitNode} is mixed with settings for new
     *     nodes
     */
    public CsrApprover build() {
      if (filling != null) {
        return buildBy(filling);
      }
      @Nullable String problem = ExpectedNodes.problem(nodes.values());
      if (problem != null) {
        throw new IllegalStateException(problem);
      }
      if (!readmitted.isEmpty()
          && (readmitted.size() < nodes.size() || !lost.isEmpty() || serving)) {
        throw new IllegalStateException(
            "readmitNode(…) does not go with expectNode(…), lost(…) or awaitServing(): use another approver for new nodes");
      }
      return approver(
          readmitted.isEmpty()
              ? createdAfter.required()
              : createdAfter.or(Optional.of(Instant.EPOCH)),
          Optional.empty());
    }

    private CsrApprover buildBy(Filling<Builder> defaults) {
      Builder own = copy();
      if (!readmitted.isEmpty()) {
        own.clientLimit.fillFrom(defaults.base().clientLimit);
        return own.build();
      }
      Builder base = own.copy().fillFrom(defaults.base());
      if (!defaults.hasNewMasters() && (nodes.isEmpty() || createdAfter.isSet())) {
        return base.build();
      }
      return base.approver(
          createdAfter.or(Optional.empty()),
          Optional.of(run ->
              defaults.prepare(
                  run, CsrPlanner.OPERATION, whole -> own.copy().fillFrom(whole).build())));
    }

    private Builder copy() {
      return new Builder(client).feeds(feeds).fillFrom(this);
    }

    private Builder fillFrom(Builder other) {
      List<String> added =
          other.nodes.keySet().stream().filter(name -> !nodes.containsKey(name)).toList();
      for (String name : added) {
        nodes.put(name, other.nodes.get(name));
        Optional.ofNullable(other.hosts.get(name)).ifPresent(host -> hosts.put(name, host));
      }
      // That consent is for the nodes that it came with.
      withoutHost |= other.withoutHost && (!added.isEmpty() || nodes.isEmpty());
      readmitted.addAll(other.readmitted);
      lost.addAll(other.lost);
      named.addAll(other.named);
      warnings.addAll(other.warnings);
      newest |= other.newest;
      serving |= other.serving;
      createdAfter.fillFrom(other.createdAfter);
      requester.fillFrom(other.requester);
      rivalWait.fillFrom(other.rivalWait);
      clientLimit.fillFrom(other.clientLimit);
      servingLimit.fillFrom(other.servingLimit);
      return this;
    }

    private CsrApprover approver(
        Optional<Instant> since, Optional<Function<RunContext, Prepared<CsrReport>>> filled) {
      CsrSettings settings =
          new CsrSettings(
              nodes,
              since,
              requester.optional().map(Requester::rule),
              lost,
              named,
              newest,
              withoutHost,
              hosts,
              rivalWait.or(CsrSettings.RIVAL_WAIT),
              clientLimit.or(CsrSettings.CLIENT_LIMIT),
              servingLimit.or(CsrSettings.SERVING_LIMIT),
              serving);
      return new CsrApprover(
          KubeApi.of(client),
          settings,
          feeds,
          !readmitted.isEmpty(),
          List.copyOf(warnings),
          filled);
    }

    @Override
    public String toString() {
      return "CsrApprover of " + nodes.keySet() + ", not built yet";
    }
  }
}
