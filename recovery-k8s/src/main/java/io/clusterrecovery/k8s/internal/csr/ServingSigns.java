package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.nodes.KubeletSetting;
import java.util.List;
import java.util.Optional;

/**
 * What tells whether a node's kubelet asks for its serving certificate.
 *
 * @param wanted whether the caller wants a request to be awaited
 * @param requested whether the node has made one
 * @param onHost the setting of the node's own kubelet, seen on its host
 * @param ofOther the setting of a kubelet of the cluster
 * @param issuedToOther another node that was given its serving certificate by a request
 */
record ServingSigns(
    boolean wanted,
    boolean requested,
    Optional<Boolean> onHost,
    Optional<KubeletSetting> ofOther,
    Optional<String> issuedToOther) {

  /** {@return what is known of that node after a look} */
  static ServingSigns of(
      String node, boolean wanted, List<JudgedCsr> judged, CsrObservation observation) {
    boolean requested =
        judged.stream().anyMatch(j -> j.concerns(node, CsrKind.SERVING) && j.countsAsAsked());
    Optional<Boolean> onHost =
        observation.kubelets().get(node) instanceof KubeletLook.Running running
            ? running.asksForServing()
            : Optional.empty();
    return new ServingSigns(
        wanted, requested, onHost, observation.setting(), issuedToOther(node, judged));
  }

  private static Optional<String> issuedToOther(String node, List<JudgedCsr> judged) {
    return judged.stream()
        .map(JudgedCsr::request)
        .filter(r -> r.kind() == CsrKind.SERVING && r.state() == CsrState.ISSUED)
        .map(CertificateRequest::node)
        .filter(other -> !other.isEmpty() && !other.equals(node))
        .findFirst();
  }
}
