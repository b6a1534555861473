package io.clusterrecovery.internal.shared;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Parses X.509 certificates in PEM or DER. It does not verify them. */
public final class Certificates {
  /** What to do about an expired certificate. */
  public static final String RENEW =
      "Renew the certificate; with kubeadm, 'recover renew' does that. If the clock of the host is wrong, correct the clock instead.";

  private Certificates() {}

  /** {@return the first certificate} The rest of the input, such as a key, is not read. */
  public static X509Certificate first(byte[] encoded) throws CertificateException {
    return (X509Certificate) factory().generateCertificate(new ByteArrayInputStream(encoded));
  }

  /** {@return all certificates of a bundle, at least one} */
  public static List<X509Certificate> all(byte[] encoded) throws CertificateException {
    var all = factory().generateCertificates(new ByteArrayInputStream(encoded));
    if (all.isEmpty()) {
      throw new CertificateException("no certificate found");
    }
    return all.stream().map(X509Certificate.class::cast).toList();
  }

  /** {@return a manager that trusts only the authorities of a bundle in PEM} */
  public static X509TrustManager trustManagerOf(String bundle)
      throws GeneralSecurityException, IOException {
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null, null);
    for (X509Certificate authority : all(bundle.getBytes(StandardCharsets.UTF_8))) {
      authorities.setCertificateEntry("authority-" + authorities.size(), authority);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(authorities);
    return (X509TrustManager) trust.getTrustManagers()[0];
  }

  private static CertificateFactory factory() throws CertificateException {
    return CertificateFactory.getInstance("X.509");
  }
}
