package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.internal.nodes.KubeletSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One observation of a cluster's certificate requests, nodes and kubelets.
 *
 * @param requests every certificate request of the cluster
 * @param objects for each expected node that has any, the objects that go by its name
 * @param kubelets for each node whose host was given, the state of its kubelet
 * @param setting the setting of a kubelet of the cluster, if one could be asked
 * @param seenFor how long each request, by its uid, has been there for certain
 * @param served some nodes that were seen to get their serving certificates by a request
 */
record CsrObservation(
    List<CertificateRequest> requests,
    Map<String, List<OldObject>> objects,
    Map<String, KubeletObservation> kubelets,
    Optional<KubeletSetting> setting,
    Map<String, Duration> seenFor,
    List<String> served) {
  CsrObservation {
    requests = List.copyOf(requests);
    objects = Map.copyOf(objects);
    kubelets = Map.copyOf(kubelets);
    seenFor = Map.copyOf(seenFor);
    served = List.copyOf(served);
  }

  Duration seenFor(CertificateRequest request) {
    return seenFor.getOrDefault(request.uid(), Duration.ZERO);
  }
}
