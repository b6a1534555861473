package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which nodes have asked for a client certificate. It judges no request. */
public final class AskingNodes {
  private AskingNodes() {}

  /**
   * {@return the nodes that requests since this time name}
   *
   * @param time by the API server's clock
   */
  public static Set<String> since(KubeApi api, Instant time) {
    return Pages.all(api, CsrApi.discover(api).path()).stream()
        .map(document -> CsrDocuments.read(document, CsrDocuments.content(document, name -> false)))
        .filter(request -> request.kind() == CsrKind.CLIENT && !request.created().isBefore(time))
        .map(CertificateRequest::node)
        .collect(Collectors.toSet());
  }
}
