package io.clusterrecovery.testkit.memory.internal.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** Real PKCS#10 requests as kubelets make them, each with a new key, and their certificates. */
final class KubeletCertificates {
  private static final Duration LIFETIME = Duration.ofDays(365);

  private KubeletCertificates() {}

  static PKCS10CertificationRequest clientRequest(String node) {
    KeyPair keys = newKeys();
    return request(node, keys).build(signer(keys));
  }

  static PKCS10CertificationRequest servingRequest(String node, String address) {
    KeyPair keys = newKeys();
    GeneralName[] names = {
      new GeneralName(GeneralName.dNSName, node), new GeneralName(GeneralName.iPAddress, address)
    };
    try {
      Extension extension =
          Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(names));
      return request(node, keys)
          .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(extension))
          .build(signer(keys));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the request as {@code spec.request} holds it} */
  static String encoded(PKCS10CertificationRequest request) {
    return field("CERTIFICATE REQUEST", request.toASN1Structure());
  }

  /** {@return a certificate for the request's key, as {@code status.certificate} holds it} */
  static String issue(PKCS10CertificationRequest request, Instant now) {
    X509v3CertificateBuilder certificate =
        new X509v3CertificateBuilder(
            new X500Name("CN=kubernetes"),
            BigInteger.valueOf(now.toEpochMilli()),
            Date.from(now),
            Date.from(now.plus(LIFETIME)),
            request.getSubject(),
            request.getSubjectPublicKeyInfo());
    return field("CERTIFICATE", certificate.build(signer(newKeys())).toASN1Structure());
  }

  private static PKCS10CertificationRequestBuilder request(String node, KeyPair keys) {
    return new JcaPKCS10CertificationRequestBuilder(
        new X500Name("O=system:nodes,CN=system:node:" + node), keys.getPublic());
  }

  private static String field(String type, ASN1Object content) {
    try {
      String body =
          Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content.getEncoded());
      String pem = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type, body);
      return Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has the curve P-256", e);
    }
  }

  private static ContentSigner signer(KeyPair keys) {
    try {
      return new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
    } catch (OperatorCreationException e) {
      throw new IllegalStateException("every Java signs with ECDSA", e);
    }
  }
}
