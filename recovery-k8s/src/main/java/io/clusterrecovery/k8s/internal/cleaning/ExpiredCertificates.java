package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonObject;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.Invalidity;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Certificates in secrets of the type {@code kubernetes.io/tls} that have expired. */
public final class ExpiredCertificates {
  private ExpiredCertificates() {}

  /** {@return a line for each of them} */
  public static List<String> of(KubeApi api, Instant now) {
    return Pages.all(api, "/api/v1/secrets", "fieldSelector", "type=kubernetes.io/tls").stream()
        .flatMap(secret -> line(secret, now).stream())
        .sorted()
        .toList();
  }

  /** A value that is no certificate can't have expired. */
  private static Optional<String> line(JsonObject secret, Instant now) {
    try {
      byte[] pem = Base64.getDecoder().decode(JsonDocument.text(secret, "data", "tls.crt"));
      X509Certificate certificate = Certificates.first(pem);
      return Invalidity.of(certificate, now)
          .filter(Invalidity::expired)
          .map(why ->
              "the certificate in secret %s/%s %s"
                  .formatted(
                      JsonDocument.namespace(secret), JsonDocument.name(secret), why.words()));
    } catch (CertificateException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
