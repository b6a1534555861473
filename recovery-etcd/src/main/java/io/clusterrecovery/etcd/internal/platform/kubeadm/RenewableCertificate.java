package io.clusterrecovery.etcd.internal.platform.kubeadm;

import io.clusterrecovery.internal.shared.host.HostScripts;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A certificate that kubeadm can renew on its host. kubeadm takes the kind of key and the lifetime
 * from its configuration, not from the old certificate (cmd/kubeadm/app/phases/certs/renewal,
 * {@code RenewUsingLocalCA}).
 *
 * @param name as {@code kubeadm certs renew} takes it, or the kubelet's user
 * @param oldKey the kind of its key, in the words of {@code encryptionAlgorithm}
 * @param key the kind of the new key
 * @param lifetime that of the new certificate
 */
record RenewableCertificate(
    String name, String path, String oldKey, String key, Duration lifetime) {
  static final Duration YEAR = Duration.ofDays(365);

  /** The beginning of a script that lets kubeadm make certificates. */
  static final String CONFIG =
      HostScripts.text(RenewableCertificate.class, "certificate-config.sh");

  static final String NODE = "system:node:";

  /** kubeadm's {@code CertificateBackdate}; the cluster's signer has the same. */
  private static final Duration BACKDATE = Duration.ofMinutes(5);

  /** The first minor version with the configuration v1beta4, which can set a lifetime. */
  private static final int V1BETA4 = 31;

  /** The first minor version of kubeadm that makes each kind of key. */
  private static final Map<String, Integer> KEYS =
      Map.of(
          "RSA-2048",
          0,
          "ECDSA-P256",
          0,
          "RSA-3072",
          V1BETA4,
          "RSA-4096",
          V1BETA4,
          "ECDSA-P384",
          34);

  /** {@return the renewal of a certificate by kubeadm of that minor version} */
  static RenewableCertificate of(String name, String path, X509Certificate old, int minor) {
    String kind = kindOf(old.getPublicKey());
    return new RenewableCertificate(
        name,
        path,
        kind,
        keyAfter(kind, minor),
        lifetimeAfter(
            Duration.between(old.getNotBefore().toInstant(), old.getNotAfter().toInstant()),
            minor));
  }

  static String keyAfter(String kind, int minor) {
    if (minor >= KEYS.getOrDefault(kind, Integer.MAX_VALUE)) {
      return kind;
    }
    return kind.startsWith("ECDSA") ? "ECDSA-P256" : "RSA-2048";
  }

  /**
   * Older releases of kubeadm let a certificate begin with its authority, so only whole hours are a
   * lifetime that somebody has chosen.
   */
  static Duration lifetimeAfter(Duration validity, int minor) {
    return Stream.of(validity.minus(BACKDATE), validity)
        .filter(time ->
            minor >= V1BETA4 && time.toHours() > 0 && time.equals(Duration.ofHours(time.toHours())))
        .findFirst()
        .orElse(YEAR);
  }

  private static String kindOf(PublicKey key) {
    if (key instanceof RSAPublicKey rsa) {
      return "RSA-" + rsa.getModulus().bitLength();
    }
    return key instanceof ECPublicKey ec
        ? "ECDSA-P" + ec.getParams().getCurve().getField().getFieldSize()
        : key.getAlgorithm();
  }

  boolean isKubelets() {
    return name.startsWith(NODE);
  }

  /** {@return its arguments for {@code renew-certificates.sh}} */
  List<String> arguments() {
    return List.of(name, key, lifetime.toHours() + "h");
  }
}
