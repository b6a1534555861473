package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.nodes.KubeletSetting;
import java.util.List;
import java.util.Optional;

/**
 * The signs of whether a node's kubelet asks for its serving certificate.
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
      String node, CsrSettings settings, List<JudgedCsr> judged, CsrObservation observation) {
    boolean requested =
        judged.stream()
            .filter(j -> j.concerns(node, CsrKind.SERVING))
            .anyMatch(j ->
                j.countsAsAsked()
                    || (!settings.lost().contains(node) && waitsSinceEarlier(j, observation)));
    Optional<Boolean> onHost =
        observation.kubelets().get(node) instanceof KubeletObservation.Running running
            ? running.asksForServing()
            : Optional.empty();
    Optional<String> other = observation.served().stream().filter(n -> !n.equals(node)).findFirst();
    return new ServingSigns(
        settings.servingWanted(), requested, onHost, observation.setting(), other);
  }

  /** A request from before this recovery is never approved, but its kubelet will ask again. */
  private static boolean waitsSinceEarlier(JudgedCsr judged, CsrObservation observation) {
    return judged.isServingByNode()
        && judged.request().state() == CsrState.PENDING
        && observation.seenFor(judged.request()).compareTo(RivalRule.GIVEN_UP) < 0;
  }
}
