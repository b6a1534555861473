package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Clock;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pending requests that kubelets may still wait for. It judges none of them.
 *
 * @param client the nodes that client requests name
 * @param serving each node's newest own serving request, if that is pending
 * @param others the names of the requests that nodes have made for other programs, such as
 *     OVN-Kubernetes and Multus
 */
public record WaitingRequests(
    Set<String> client, Map<String, CertificateRequest> serving, List<String> others) {
  private static final String API_CLIENT = "kubernetes.io/kube-apiserver-client";

  public static WaitingRequests read(KubeApi api, Clock clock) {
    Instant now = ServerTime.ask(api, clock).seen();
    List<CertificateRequest> all = new ArrayList<>();
    Pages.each(
        api,
        CsrApi.discover(api).path(),
        document -> {
          if (!CsrDocuments.isAbandoned(document, now)) {
            all.add(
                CsrDocuments.read(document, CsrDocuments.content(document, name -> false))
                    .abridged());
          }
        });
    Predicate<CertificateRequest> waits =
        request -> request.state() == CsrState.PENDING && !RivalRule.givenUp(request, now);
    Map<String, CertificateRequest> newest =
        all.stream()
            .filter(
                request -> request.kind() == CsrKind.SERVING && OriginRules.byNodeItself(request))
            .collect(
                Collectors.toMap(
                    CertificateRequest::node,
                    request -> request,
                    BinaryOperator.maxBy(Comparator.comparing(CertificateRequest::created))));
    return new WaitingRequests(
        nodesOf(all.stream().filter(waits).filter(request -> request.kind() == CsrKind.CLIENT)),
        newest.values().stream()
            .filter(waits)
            .collect(Collectors.toMap(CertificateRequest::node, request -> request)),
        all.stream()
            .filter(waits)
            .filter(request ->
                request.signer().equals(API_CLIENT)
                    && request.user().startsWith(CertificateRequest.NODE_PREFIX))
            .map(CertificateRequest::name)
            .toList());
  }

  private static Set<String> nodesOf(Stream<CertificateRequest> requests) {
    return requests.map(CertificateRequest::node).collect(Collectors.toSet());
  }
}
