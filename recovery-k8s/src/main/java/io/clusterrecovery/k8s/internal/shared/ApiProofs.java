package io.clusterrecovery.k8s.internal.shared;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.cleaning.WebhookTrial;
import io.clusterrecovery.k8s.internal.endpoint.EndpointRun;
import io.clusterrecovery.k8s.internal.nodes.LeaseProofs;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import io.clusterrecovery.k8s.internal.nodes.WorkerLeases;
import io.clusterrecovery.k8s.internal.shared.webhook.BlockingWebhook;
import io.clusterrecovery.k8s.internal.work.WorkProofs;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks one master's API server for proof that Kubernetes works. {@code ClusterDiagnoser} in {@code
 * recovery-site} uses it. Changes nothing. Immutable and thread-safe.
 */
public final class ApiProofs {
  private static final String NODES = "/api/v1/nodes";
  private static final String MOST_WORKERS = "500";

  private final ApiClient client;
  private final KubeApi api;
  private final Master master;
  private final RemoteHost host;

  private ApiProofs(ApiClient client, Master master, RemoteHost host) {
    this.client = client;
    this.api = KubeApi.of(client);
    this.master = requireNonNull(master, "master");
    this.host = requireNonNull(host, "host");
  }

  /**
   * {@return the proofs of a master} Does no I/O.
   *
   * @param client reaches that master's own API server; it is not changed or closed
   */
  public static ApiProofs on(ApiClient client, Master master, RemoteHost host) {
    return new ApiProofs(client, master, host);
  }

  /**
   * {@return the link of the API server; if that is ready, also those of endpoint, controller
   * manager, scheduler and Node}
   *
   * @param limit how long the API server may take to say whether it is ready
   */
  public List<Link> prove(Duration limit) {
    Link ready = proveReady(limit);
    if (!ready.isProven()) {
      return List.of(ready);
    }
    CompletableFuture<Optional<Link>> endpoint =
        Concurrently.start(
            () -> EndpointRun.of(client, master, List.of(host), List.of()).prove(master.name()));
    LeaseProofs leases = new LeaseProofs(api, master);
    List<Link> holders =
        Concurrently.<Supplier<Link>, Link>map(
            List.of(leases::controllerManager, leases::scheduler, leases::node), Supplier::get);
    return Stream.of(Stream.of(ready), Concurrently.join(endpoint).stream(), holders.stream())
        .flatMap(links -> links)
        .toList();
  }

  /** {@return the link of the API server alone, as {@link #prove} gives it} */
  public Link proveReady(Duration limit) {
    return api.proveReady(master.name(), limit);
  }

  /**
   * {@return the links of {@link #prove}, of which an API server with a stale cache is {@code
   * STALLED}} No read grows with the cluster.
   *
   * @param reported takes evidence and cure of each fault that Kubernetes reports of this master,
   *     from several threads
   * @param unproven likewise takes each proof that was left out, with the reason
   */
  public List<Link> proveWork(
      List<Link> links, BiConsumer<String, String> reported, Consumer<String> unproven) {
    return work(reported, unproven).refine(links);
  }

  /** Reports the degraded operators of OpenShift's control plane, as {@link #proveWork} does. */
  public void checkOperators(BiConsumer<String, String> reported, Consumer<String> unproven) {
    work(reported, unproven).checkOperators();
  }

  /**
   * {@return the ids of the keys by which this API server verifies tokens; none if it does not
   * tell}
   */
  public Set<String> readTokenKeys(Consumer<String> unproven) {
    return work((evidence, cure) -> {}, unproven).readTokenKeys();
  }

  /** {@return the UID of {@code kube-system} at this API server; none if it does not tell} */
  public Set<String> readClusterUid(Consumer<String> unproven) {
    return work((evidence, cure) -> {}, unproven).readClusterUid();
  }

  private WorkProofs work(BiConsumer<String, String> reported, Consumer<String> unproven) {
    return new WorkProofs(
        api, master, report -> reported.accept(report.evidence(), report.cure()), unproven);
  }

  /**
   * {@return the webhooks that are known to reject the control plane's own writes}
   *
   * @param unread gets the reason if they cannot be read
   */
  public List<BlockingWebhook> findBlockingWebhooks(Consumer<String> unread) {
    try {
      return new WebhookTrial(api, Set.of()).findBlocking();
    } catch (ApiFailure e) {
      unread.accept(e.said() + ".");
      return List.of();
    }
  }

  /**
   * {@return the Nodes with a master's label besides these masters, and whether each is Ready}
   *
   * @throws RefusedException if the Nodes cannot be listed
   */
  public Map<Master, Boolean> findOtherMasters(List<Master> known) {
    return others(
        known,
        () ->
            NodeState.ROLES.stream()
                .flatMap(role -> Pages.all(api, NODES, "labelSelector", role).stream())
                .toList());
  }

  /**
   * {@return the first 500 Nodes without such a label, likewise}
   *
   * @throws RefusedException if the Nodes cannot be listed
   */
  public Map<Master, Boolean> findWorkers(List<Master> known) {
    String selector = "!" + String.join(",!", NodeState.ROLES);
    return others(
        known,
        () ->
            JsonDocument.objects(
                api.get(NODES, "labelSelector", selector, "limit", MOST_WORKERS).body(), "items"));
  }

  /**
   * Tells if Ready workers have stopped renewing their leases. Only the controllers take Ready
   * away, and not in their first minute.
   */
  public void checkWorkerLeases(Set<String> ready, Consumer<String> unproven) {
    try {
      WorkerLeases.findSilent(api, ready, MOST_WORKERS)
          .ifPresent(silent ->
              unproven.accept(
                  "the Ready workers report (the leases of %s have run out)".formatted(silent)));
    } catch (ApiFailure e) {
      unproven.accept("the Ready workers report (%s)".formatted(e.said()));
    }
  }

  private static Map<Master, Boolean> others(List<Master> known, Supplier<List<JsonObject>> nodes) {
    Map<Master, Boolean> ready = new LinkedHashMap<>();
    try {
      nodes.get().stream()
          .map(NodeState::of)
          .filter(node -> known.stream().noneMatch(node::isOf))
          .forEach(node ->
              ready.put(
                  new Master(node.name(), node.internalIps().stream().findFirst().orElse("")),
                  node.isReady()));
    } catch (ApiFailure e) {
      throw refuseUnlisted(e);
    }
    return ready;
  }

  public static RefusedException refuseUnlisted(ApiFailure e) {
    return Refusals.refused(
        e.denied() ? Code.API_ACCESS_DENIED : Code.API_UNREACHABLE,
        e.said() + ".",
        e.denied()
            ? "Check that the SDK's kubeconfig may list Nodes."
            : "Give the API server a minute. If this stays so, look at its load and its log.",
        e);
  }

  @Override
  public String toString() {
    return "ApiProofs of " + master;
  }
}
