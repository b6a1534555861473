package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KnownObjects;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The certificate requests that are known.
 *
 * <p>What was asked for never changes as long as the uid is the same, so it is parsed once. Of
 * requests that name no expected node little is kept, however large they are, and the signature is
 * not verified: there may be thousands.
 */
public final class KnownCsrs extends KnownObjects<CertificateRequest> {
  KnownCsrs(Set<String> nodes) {
    super(new LinkedHashMap<>(), (document, before) -> Optional.of(read(document, before, nodes)));
  }

  /** {@return the request that is there now} */
  CertificateRequest put(JsonObject document) {
    return add(document).orElseThrow();
  }

  private static CertificateRequest read(
      JsonObject document, Optional<CertificateRequest> before, Set<String> nodes) {
    Predicate<String> expected = name -> nodes.contains(CertificateRequest.nodeOf(name));
    RequestContent content =
        before
            .filter(same -> same.uid().equals(JsonDocument.uid(document)))
            .map(CertificateRequest::content)
            .orElseGet(() -> CsrDocuments.content(document, expected));
    CertificateRequest request = CsrDocuments.read(document, content);
    return nodes.contains(request.node()) ? request : request.abridged();
  }
}
