package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.k8s.CsrState;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Compares what was issued with what was asked for. */
final class IssuedCertificates {
  private IssuedCertificates() {}

  /** Fails if the certificate for a good request is not the one that was asked for. */
  static void requireRight(List<JudgedCsr> requests, RunContext run) {
    Optional<String> found = wrong(requests);
    if (found.isPresent()) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          found.get(),
          "Find out which component signs certificates in this cluster before you continue.",
          null);
    }
  }

  /** {@return what is wrong with a certificate that was issued for a good request, if any is} */
  static Optional<String> wrong(List<JudgedCsr> requests) {
    return requests.stream()
        .filter(j -> j.allHold() && j.request().state() == CsrState.ISSUED)
        .map(j -> wrong(j.request()))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> wrong(CertificateRequest request) {
    try {
      X509Certificate certificate =
          Certificates.first(request.certificate().getBytes(StandardCharsets.ISO_8859_1));
      String key = PublicKeys.digest(certificate.getPublicKey().getEncoded());
      if (!key.equals(request.keyDigest())) {
        return Optional.of(
            "The certificate issued for "
                + request.name()
                + " does not have the key of the request.");
      }
      return Optional.empty();
    } catch (CertificateException e) {
      return Optional.of(
          "The API returned no valid certificate for "
              + request.name()
              + ": "
              + FailureText.of(e)
              + ".");
    }
  }
}
