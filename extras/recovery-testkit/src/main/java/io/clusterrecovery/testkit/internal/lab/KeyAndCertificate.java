package io.clusterrecovery.testkit.internal.lab;

/** A private key and the certificate for it, both as PEM. */
public record KeyAndCertificate(String key, String certificate) {
  /** Says what it is without the key. */
  @Override
  public String toString() {
    return "KeyAndCertificate[key=***]";
  }
}
