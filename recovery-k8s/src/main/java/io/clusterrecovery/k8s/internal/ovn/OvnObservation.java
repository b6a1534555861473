package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import io.clusterrecovery.k8s.internal.openshift.Release;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One observation of the nodes on which OVN-Kubernetes runs. It has no lost nodes, and none outside
 * the step's scope.
 *
 * @param controllers the nodes with pods of its control plane, without dead ones
 * @param nodes the nodes with its other pods, without dead ones
 * @param dead the nodes with such pods whose kubelets do not report; no new pod can start there
 * @param hosts the hosts that were given, by their nodes
 * @param seesNodes whether the client could list the Nodes
 */
record OvnObservation(
    Release release,
    Set<String> controllers,
    Set<String> nodes,
    Set<String> dead,
    Map<String, RemoteHost> hosts,
    boolean seesNodes) {
  private static final ApiResource NETWORKS =
      new ApiResource("config.openshift.io", "v1", "networks");

  OvnFacts facts() {
    return OvnFacts.of(release);
  }

  /** {@return it, unless the cluster has another network} */
  static Optional<OvnObservation> of(OvnPlan plan, OptionalReads reads) {
    return usesOvn(plan.api())
        ? Release.of(plan.api()).map(release -> read(plan, release, reads))
        : Optional.empty();
  }

  private static OvnObservation read(OvnPlan plan, Release release, OptionalReads reads) {
    OvnPods pods = new OvnPods(plan.api());
    OvnNodes known = OvnNodes.of(plan.api(), reads);
    Predicate<String> inScope =
        node -> plan.scope().has(node, known, plan.settings().hosts().containsKey(node));
    Predicate<String> wanted =
        node -> !node.isEmpty() && !plan.lost().contains(node) && inScope.test(node);
    // A master that the caller reaches may not have reported since the restore.
    Predicate<String> dead =
        node ->
            known.isDead(node)
                && (known.isWorker(node) || !plan.settings().hosts().containsKey(node));
    Predicate<String> alive = wanted.and(dead.negate());
    List<String> nodes = pods.nodes(OvnFacts.NODE);
    Map<String, RemoteHost> hosts = new LinkedHashMap<>(plan.settings().hosts());
    hosts.keySet().removeIf(node -> dead.test(node) || !inScope.test(node));
    return new OvnObservation(
        release,
        sorted(pods.nodes(OvnFacts.of(release).controlPlane()), alive),
        sorted(nodes, alive),
        sorted(nodes, wanted.and(dead)),
        hosts,
        !known.nodes().isEmpty());
  }

  private static Set<String> sorted(List<String> nodes, Predicate<String> chosen) {
    return nodes.stream().filter(chosen).collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean usesOvn(KubeApi api) {
    return NETWORKS
        .find(api, "cluster")
        .map(network -> JsonDocument.text(network, "status", "networkType"))
        .filter("OVNKubernetes"::equals)
        .isPresent();
  }
}
