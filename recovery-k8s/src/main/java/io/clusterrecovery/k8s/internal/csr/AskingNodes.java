package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.time.Instant;
import java.util.Set;
import java.util.function.Predicate;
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
    return find(api, time, any -> true);
  }

  /** {@return the nodes whose requests nobody has approved or denied} */
  public static Set<String> waiting(KubeApi api) {
    return find(
        api,
        Instant.EPOCH,
        request -> JsonDocument.objects(request, "status", "conditions").isEmpty());
  }

  private static Set<String> find(KubeApi api, Instant time, Predicate<JsonObject> wanted) {
    return Pages.all(api, CsrApi.discover(api).path()).stream()
        .filter(wanted)
        .map(document -> CsrDocuments.read(document, CsrDocuments.content(document, name -> false)))
        .filter(request -> request.kind() == CsrKind.CLIENT && !request.created().isBefore(time))
        .map(CertificateRequest::node)
        .collect(Collectors.toSet());
  }
}
