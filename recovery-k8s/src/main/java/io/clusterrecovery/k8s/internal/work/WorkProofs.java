package io.clusterrecovery.k8s.internal.work;

import com.google.gson.JsonObject;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.LogQuotes;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.api.Reply;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.k8s.internal.nodes.LeaseProofs;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks one master's API server whether the parts with a sign of life also do their work. Only
 * reads.
 *
 * @param reports takes the faults that Kubernetes reports itself, from several threads
 * @param unproven likewise takes each proof that was left out, with the reason
 */
public record WorkProofs(
    KubeApi api, Master master, Consumer<MasterReports.Report> reports, Consumer<String> unproven) {
  private static final String MOST_OBJECTS = "250";
  private static final String PODS = "/api/v1/pods";

  /** {@return the same links, of which those that do no work are stalled} */
  public List<Link> refine(List<Link> links) {
    return Concurrently.map(
        links,
        link ->
            Optional.of(link)
                .filter(Link::isProven)
                .flatMap(this::findStall)
                .map(evidence -> Link.of(link.host(), link.part(), State.STALLED, evidence))
                .orElse(link));
  }

  private Optional<String> findStall(Link link) {
    boolean leads = link.renewed().isPresent();
    return switch (link.part()) {
      case API_SERVER -> ask(cacheClaim(), this::checkCache);
      case CONTROLLER_MANAGER ->
          leads ? ask("the controllers do their work", this::checkControllers) : Optional.empty();
      case SCHEDULER ->
          leads
              ? ask(
                  "the scheduler does its work",
                  () -> judge("pod", list(PODS, "spec.nodeName="), Backlog::ofScheduler))
              : Optional.empty();
      case NODE -> ask("the kubelet on %s starts pods".formatted(master.name()), this::checkNode);
      default -> Optional.empty();
    };
  }

  /** Reports OpenShift's degraded operators. */
  public void checkOperators() {
    ask("the operators work", () -> Optional.of(ApiResource.CLUSTER_OPERATORS.list(api)))
        .ifPresent(all -> all.forEach(one -> MasterReports.ofOperator(one).ifPresent(reports)));
  }

  /**
   * {@return the ids of the public keys by which the server verifies tokens; none before Kubernetes
   * 1.20}
   */
  public Set<String> readTokenKeys() {
    return ask(
            "%s has loaded the cluster's key for tokens".formatted(master.name()),
            () -> api.find("/openid/v1/jwks"))
        .stream()
        .flatMap(reply -> JsonDocument.objects(reply.body(), "keys").stream())
        .map(key -> PrintableText.text(JsonDocument.text(key, "kid")))
        .collect(Collectors.toSet());
  }

  /** {@return the UID of {@code kube-system}} */
  public Set<String> readClusterUid() {
    return ask(
            "%s serves the same cluster".formatted(master.name()),
            () -> api.find("/api/v1/namespaces/kube-system"))
        .stream()
        .map(reply -> PrintableText.text(JsonDocument.uid(reply.body())))
        .collect(Collectors.toSet());
  }

  private String cacheClaim() {
    return "the API server's cache on %s follows etcd".formatted(master.name());
  }

  /**
   * Only a GET without a version always goes to etcd; a list can come from the cache
   * (k8s.io/apiserver, pkg/storage/cacher/delegator.go). A leader's lease changes every few
   * seconds.
   */
  private Optional<String> checkCache() {
    for (String name : List.of("kube-controller-manager", "kube-scheduler")) {
      for (String path : LeaderLock.pathsOf(name)) {
        Optional<JsonObject> cached =
            ApiFailure.unless(404, () -> api.get(path, "resourceVersion", "0"))
                .map(Reply::body)
                .filter(LeaderLock::isIn);
        if (cached.isPresent()) {
          return CacheRules.judge(cached.get(), api.get(path).body());
        }
      }
    }
    unproven.accept(cacheClaim() + " (no leader's lease to compare)");
    return Optional.empty();
  }

  private Optional<String> checkControllers() {
    return Concurrently.map(
            List.of("Deployment", "ReplicaSet"),
            kind ->
                judge(
                    kind,
                    list("/apis/apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s", ""),
                    Backlog::ofController))
        .stream()
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> checkNode() {
    return new LeaseProofs(api, master)
        .findNode()
        .flatMap(
            node -> {
              MasterReports.ofNode(node).forEach(reports);
              Reply pods = list(PODS, "spec.nodeName=" + JsonDocument.name(node));
              JsonDocument.objects(pods.body(), "items")
                  .forEach(pod -> MasterReports.ofPod(pod, timeOf(pods)).ifPresent(reports));
              return judge("pod", pods, Backlog::ofKubelet);
            });
  }

  /**
   * Before Kubernetes 1.19, a server ignores {@code resourceVersionMatch}, and lists exactly
   * version 1, which is empty or compacted. There, the selector or the limit alone bounds the
   * answer.
   */
  private Reply list(String path, String fields) {
    return ApiFailure.unless(410, () -> listCached(path, fields))
        .filter(page -> !JsonDocument.text(page.body(), "metadata", "resourceVersion").equals("1"))
        .orElseGet(
            () ->
                fields.isEmpty()
                    ? api.get(path, "limit", MOST_OBJECTS)
                    : api.get(path, "fieldSelector", fields, "resourceVersion", "0"));
  }

  /**
   * Reads one page from the server's cache, so that etcd scans nothing. Version 0 would lift the
   * limit ({@code computeListLimit} in pkg/storage/cacher/cacher.go).
   */
  private Reply listCached(String path, String fields) {
    return api.get(
        path,
        "fieldSelector",
        fields,
        "limit",
        MOST_OBJECTS,
        "resourceVersion",
        "1",
        "resourceVersionMatch",
        "NotOlderThan");
  }

  private static Optional<String> judge(
      String kind, Reply page, Function<JsonObject, Optional<Backlog.Item>> request) {
    return Backlog.judge(
        kind,
        JsonDocument.objects(page.body(), "items").stream()
            .map(request)
            .flatMap(Optional::stream)
            .toList(),
        timeOf(page));
  }

  private static Instant timeOf(Reply reply) {
    return reply.date().orElseGet(Instant::now);
  }

  private <T> Optional<T> ask(String claim, Supplier<Optional<T>> read) {
    try {
      return read.get();
    } catch (ApiFailure e) {
      unproven.accept("%s (%s)".formatted(claim, LogQuotes.clean(e.said())));
      return Optional.empty();
    }
  }
}
