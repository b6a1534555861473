package io.clusterrecovery.k8s.internal.endpoint;

import io.clusterrecovery.Master;
import java.util.List;
import java.util.Optional;

/**
 * The sentences about an endpoint: pure functions of where it leads.
 *
 * @param lost the lost masters whose addresses no new master has
 */
public record EndpointRules(Master survivor, List<Master> lost) {
  /** {@return the warning for a plan, if the endpoint leads to a lost master} */
  public Optional<String> warning(Endpoint endpoint) {
    return endpoint.leadsTo(lost).isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The cluster's endpoint %s leads to %s. Nodes and users cannot reach the API there, and new masters cannot join. %s"
                .formatted(endpoint, lostNames(endpoint), next(endpoint)));
  }

  /**
   * {@return whether the recovery fails if the endpoint is silent} Other addresses may be meant for
   * networks that the SDK is not in.
   */
  boolean isRequired(Endpoint endpoint) {
    return endpoint.ofNodes()
        || (endpoint.leadsOnlyTo(lost)
            && endpoint.places().contains(EndpointObserver.CLUSTER_INFO));
  }

  String found(Endpoint endpoint, String problems) {
    String where = "(in " + String.join(", ", endpoint.places()) + ")";
    return endpoint.leadsOnlyTo(lost)
        ? "The API works on %s, but the cluster's endpoint %s %s leads to %s."
            .formatted(survivor.name(), endpoint, where, lostNames(endpoint))
        : "The API works on %s, but not at the cluster's endpoint %s %s: %s."
            .formatted(survivor.name(), endpoint, where, problems);
  }

  String next(Endpoint endpoint) {
    if (endpoint.leadsTo(lost).isEmpty()) {
      return "Correct the load balancer, DNS record or virtual address, so that it leads to %s."
          .formatted(survivor);
    }
    return "Move this name or address to %s. Or replace it with %s in the kubeconfigs of all nodes and users, and restart the kubelets; with kubeadm, replace it also in the ConfigMaps cluster-info, kubeadm-config and kube-proxy after the restore."
        .formatted(survivor.name(), survivor.address());
  }

  /** {@return the task for an endpoint that is not proven to work} */
  String task(Endpoint endpoint) {
    if (Endpoint.isAddress(endpoint.url().host()) && endpoint.leadsOnlyTo(lost)) {
      return "Replace %s in %s, if it is still there: it is the address of %s."
          .formatted(endpoint, String.join(", ", endpoint.places()), lostNames(endpoint));
    }
    return endpoint.leadsTo(lost).isEmpty()
        ? "Check that the API answers at the cluster's endpoint %s (in %s). The SDK got no answer there, and may have no route to it."
            .formatted(endpoint, String.join(", ", endpoint.places()))
        : "Make sure that the cluster's endpoint %s (in %s) no longer leads to %s."
            .formatted(endpoint, String.join(", ", endpoint.places()), lostNames(endpoint));
  }

  private String lostNames(Endpoint endpoint) {
    List<String> names = endpoint.leadsTo(lost).stream().map(Master::name).toList();
    return (names.size() == 1 ? "the lost master " : "the lost masters ")
        + String.join(", ", names);
  }
}
