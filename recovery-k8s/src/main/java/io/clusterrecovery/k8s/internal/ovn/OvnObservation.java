package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.openshift.Release;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One observation of the nodes on which OVN-Kubernetes runs.
 *
 * @param controllers the nodes with pods of its control plane, without lost ones
 * @param nodes the nodes with its other pods, without lost ones
 */
record OvnObservation(Release release, Set<String> controllers, Set<String> nodes) {
  private static final ApiResource NETWORKS =
      new ApiResource("config.openshift.io", "v1", "networks");

  OvnFacts facts() {
    return OvnFacts.of(release.minor());
  }

  /** {@return it, unless the cluster has another network} */
  static Optional<OvnObservation> of(KubeApi api, Set<String> lost) {
    return usesOvn(api)
        ? Release.of(api).map(release -> read(api, release, lost))
        : Optional.empty();
  }

  private static OvnObservation read(KubeApi api, Release release, Set<String> lost) {
    OvnPods pods = new OvnPods(api);
    Predicate<String> there = node -> !node.isEmpty() && !lost.contains(node);
    return new OvnObservation(
        release,
        pods.nodes(OvnFacts.of(release.minor()).controlPlane()).stream()
            .filter(there)
            .collect(Collectors.toCollection(TreeSet::new)),
        pods.nodes(OvnFacts.NODE).stream()
            .filter(there)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  private static boolean usesOvn(KubeApi api) {
    return NETWORKS.isOn(api)
        && api.find(NETWORKS.path() + "/cluster")
            .map(reply -> JsonDocument.text(reply.body(), "status", "networkType"))
            .filter("OVNKubernetes"::equals)
            .isPresent();
  }
}
