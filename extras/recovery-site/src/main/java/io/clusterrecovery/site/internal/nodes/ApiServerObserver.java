package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Link;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proves and compares the masters' API servers for one diagnosis. Thread-safe. */
public final class ApiServerObserver {

  private final Cluster cluster;
  private final Map<String, ApiProofs> ready = new ConcurrentHashMap<>();

  private final Set<Cause> reported = ConcurrentHashMap.newKeySet();
  private final Consumer<String> unproven;

  public ApiServerObserver(Cluster cluster, Consumer<String> unproven) {
    this.unproven = unproven;
    this.cluster = cluster;
  }

  /** {@return the proofs from a host's own API server; none if it should have none} */
  public List<Link> prove(String name, Duration limit) {
    ClusterHost host = cluster.host(name);
    if (!hasApiServer(host)) {
      return List.of();
    }
    try {
      ApiProofs api =
          ApiProofs.on(
              cluster.connections().kubernetes(host.master()),
              host.master(),
              cluster.connect(name));
      List<Link> links = api.prove(limit);
      Link server = links.get(0);
      if (server.isProven()) {
        ready.put(name, api);
      }
      return server.state() == Link.State.UNKNOWN
          ? unknown(
              name, server.evidence().get(0) + " It has asked with %s.".formatted(kubeconfig()))
          : api.proveWork(links, reportTo(reported, name), unproven);
    } catch (RecoveryException e) {
      String cure = ForbiddenTunnels.is(e) ? " " + e.next() : "";
      return unknown(name, "The SDK cannot ask kube-apiserver. " + e.found() + cure);
    } catch (InvalidSiteException e) {
      return unknown(name, "The SDK cannot ask kube-apiserver. " + FailureText.of(e) + ".");
    }
  }

  /** {@return the API servers that {@link #prove} has found ready, by their hosts} */
  public Map<String, ApiProofs> ready() {
    return Collections.unmodifiableMap(ready);
  }

  private static BiConsumer<String, String> reportTo(Collection<Cause> causes, String host) {
    return (evidence, cure) ->
        causes.add(new Cause(Cause.Kind.REPORTED_FAULT, host, evidence, cure, List.of()));
  }

  /**
   * {@return the faults that Kubernetes reports} A host with a failing link has a better
   * explanation.
   */
  public List<Finding> findReportedFaults(List<Link> links) {
    List<Cause> causes = new ArrayList<>(reported);
    causes.removeIf(cause ->
        links.stream()
            .anyMatch(link -> link.host().equals(cause.host()) && link.state().isBroken()));
    causes.sort(Comparator.comparing(Cause::toString));
    List<Cause> degraded = new ArrayList<>();
    if (cluster.traits().hasClusterOperators()) {
      ready.entrySet().stream()
          .min(Map.Entry.comparingByKey())
          .ifPresent(first ->
              first.getValue().checkOperators(reportTo(degraded, first.getKey()), unproven));
    }
    return Stream.concat(
            KubernetesCauses.find(Rank.CURE, causes).stream(),
            KubernetesCauses.find(Rank.NO_CURE, degraded).stream())
        .toList();
  }

  /**
   * {@return the differences between the running API servers, which their present files may not
   * show}
   */
  public List<Cause> compareServers() {
    if (ready.size() < 2) {
      return List.of();
    }
    Supplier<Map<String, Set<String>>> uids =
        Concurrently.supply(() -> askEach(api -> api.readClusterUid(unproven)));
    return Stream.of(
            KubernetesCauses.findDisjoint(
                askEach(api -> api.readTokenKeys(unproven)),
                "Not each running kube-apiserver has loaded the same keys for service account tokens.",
                "Give all masters the same key files, and restart each kube-apiserver and kube-controller-manager that has loaded another key."),
            KubernetesCauses.findDisjoint(
                uids.get(),
                "The API servers serve different clusters, by the UID of kube-system.",
                "Compare --etcd-servers and --etcd-prefix of kube-apiserver on the masters."))
        .flatMap(Optional::stream)
        .toList();
  }

  private Map<String, Set<String>> askEach(Function<ApiProofs, Set<String>> question) {
    return Concurrently.map(
            List.copyOf(ready.entrySet()),
            one -> Map.entry(one.getKey(), question.apply(one.getValue())))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static List<Link> unknown(String host, String why) {
    return List.of(Link.of(host, Link.Part.API_SERVER, Link.State.UNKNOWN, why));
  }

  private boolean hasApiServer(ClusterHost host) {
    if (cluster.isArbiter(host)) {
      return false;
    }
    return cluster.isStacked(host)
        || (!cluster.document().rolesGiven()
            && ClusterDiscovery.isMaster(cluster.connect(host.name()), kubeconfigOnMaster()));
  }

  private String kubeconfig() {
    if (cluster.connections().caller().own().kubernetes().isPresent()) {
      return "the login of your client";
    }
    return cluster
        .settings()
        .section("kubernetes")
        .optional("kubeconfig")
        .orElseGet(this::kubeconfigOnMaster);
  }

  String kubeconfigOnMaster() {
    return cluster
        .settings()
        .section("kubernetes")
        .optional("kubeconfigOnMaster")
        .orElseGet(cluster.platform()::kubeconfig);
  }

  String locateKubectl(String host) {
    return Reading.of(() -> ToolFolders.locate(cluster.connect(host), "kubectl"))
        .orNote("where %s has kubectl".formatted(host))
        .orElse("kubectl");
  }
}
