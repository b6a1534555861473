package io.clusterrecovery.internal.shared.net;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Parses X.509 certificates in PEM or DER, and tells whether an authority has issued them. */
public final class Certificates {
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

  /**
   * {@return whether a path leads from the chain's first certificate to one of the authorities} As
   * in Go's {@code Certificate.Verify} (crypto/x509/verify.go), the further certificates are only
   * candidates for that path, in any order. Today's date does not count, because callers report an
   * expiry as such.
   */
  public static boolean isTrusted(List<X509Certificate> chain, List<X509Certificate> authorities) {
    if (chain.isEmpty() || authorities.isEmpty()) {
      return false;
    }
    X509Certificate leaf = chain.get(0);
    return authorities.stream().anyMatch(one -> one.equals(leaf) || hasSignedWithoutPath(one, leaf))
        || chain.stream().anyMatch(one -> hasPathAtStartOf(one, chain, authorities));
  }

  /**
   * The JDK builds no path for a self-signed certificate, such as an authority that was renewed
   * with its old key. Go accepts that one. Nor does the JDK build a path for a certificate that
   * ends before it begins, which is merely expired.
   */
  private static boolean hasSignedWithoutPath(X509Certificate authority, X509Certificate leaf) {
    try {
      leaf.verify(authority.getPublicKey());
      return (leaf.getPublicKey().equals(authority.getPublicKey())
              || leaf.getNotAfter().toInstant().isBefore(leaf.getNotBefore().toInstant()))
          && leaf.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /**
   * A path that was ever valid was so when its newest certificate began. An anchor is only a name
   * and a key, so that an authority may have been renewed since.
   */
  private static boolean hasPathAtStartOf(
      X509Certificate newest, List<X509Certificate> chain, List<X509Certificate> authorities) {
    X509CertSelector leaf = new X509CertSelector();
    leaf.setCertificate(chain.get(0));
    try {
      PKIXBuilderParameters search =
          new PKIXBuilderParameters(
              authorities.stream()
                  .map(one ->
                      new TrustAnchor(one.getSubjectX500Principal(), one.getPublicKey(), null))
                  .collect(Collectors.toSet()),
              leaf);
      search.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
      search.setRevocationEnabled(false);
      search.setDate(newest.getNotBefore());
      CertPathBuilder.getInstance("PKIX").build(search);
      return true;
    } catch (CertPathBuilderException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each JDK has PKIX", e);
    }
  }

  private static CertificateFactory factory() throws CertificateException {
    return CertificateFactory.getInstance("X.509");
  }

  /**
   * {@return the Base64 of each certificate in any text, such as a stored object, for a comparison}
   */
  public static List<String> bodiesIn(String text) {
    return Pattern.compile("-BEGIN CERTIFICATE-+([\\w+/=\\s]+)-+END")
        .matcher(text.replace("\\n", "\n"))
        .results()
        .map(found -> found.group(1).replaceAll("\\s", ""))
        .toList();
  }
}
