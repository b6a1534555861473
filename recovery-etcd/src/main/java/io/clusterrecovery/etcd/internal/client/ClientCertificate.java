package io.clusterrecovery.etcd.internal.client;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.net.Certificates;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** The certificate by which etcd knows a client: its common name is the name of etcd's user. */
public record ClientCertificate(X509Certificate certificate) {

  /**
   * Reads the first of the file, which is the client's own.
   *
   * @throws RefusedException if there is none
   */
  public static ClientCertificate of(EtcdTls tls) {
    try {
      return new ClientCertificate(Certificates.first(tls.clientCertificate()));
    } catch (IOException | CertificateException e) {
      throw refused(
          Code.ETCD_ACCESS_DENIED,
          "The client certificate of %s cannot be read: %s.".formatted(tls, FailureText.of(e)),
          "Give a certificate as a PEM file.",
          e);
    }
  }

  /** {@return the common name, or an empty text} */
  public String commonName() {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName())
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(part -> String.valueOf(part.getValue()))
              .findFirst()
              .orElse("");
    } catch (InvalidNameException e) {
      throw new IllegalStateException("X.500 principals give names by RFC 2253", e);
    }
  }
}
