package io.clusterrecovery.k8s.internal.work;

import com.google.gson.JsonObject;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.internal.shared.threads.Concurrently;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks one master's API server whether its cache follows etcd, and which faults Kubernetes reports
 * of the control plane. A user's object can wait for many reasons, so none counts. Only reads.
 *
 * @param reports takes the faults that Kubernetes reports itself, from several threads
 * @param unproven likewise takes each proof that was left out, with the reason
 */
public record WorkProofs(
    KubeApi api, Master master, Consumer<MasterReports.Report> reports, Consumer<String> unproven) {

  /** {@return the same links, of which an API server with a stale cache is stalled} */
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
    if (link.part() == Link.Part.NODE) {
      ask(
              "Kubernetes reports no fault of %s".formatted(master.name()),
              new LeaseProofs(api, master)::findNode)
          .ifPresent(this::checkNode);
    }
    return link.part() == Link.Part.API_SERVER
        ? ask(cacheClaim(), this::checkCache)
        : Optional.empty();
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

  /**
   * The server's cache answers a list at version 0, so etcd scans nothing ({@code
   * shouldDelegateList} in k8s.io/apiserver, pkg/storage/cacher).
   */
  private void checkNode(JsonObject node) {
    MasterReports.ofNode(node).forEach(reports);
    ask(
            "the static pods on %s are ready".formatted(master.name()),
            () ->
                Optional.of(
                    api.get(
                        "/api/v1/pods",
                        "fieldSelector",
                        "spec.nodeName=" + JsonDocument.name(node),
                        "resourceVersion",
                        "0")))
        .ifPresent(pods ->
            JsonDocument.objects(pods.body(), "items")
                .forEach(pod -> MasterReports.ofPod(pod, timeOf(pods)).ifPresent(reports)));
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
