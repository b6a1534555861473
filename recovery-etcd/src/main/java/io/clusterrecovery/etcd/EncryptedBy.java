package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;

/**
 * The encryption at rest of some objects in a database.
 *
 * @param provider {@code aescbc}, {@code aesgcm}, {@code secretbox} or {@code kms}; or {@code
 *     identity} for Secrets that are not encrypted
 * @param version the version of its format, such as {@code v1}; empty for {@code identity}
 * @param key the name of the key, or of the KMS plugin; empty for {@code identity}
 * @param objects the number of objects that are stored in this way
 */
public record EncryptedBy(String provider, String version, String key, long objects) {

  /** {@return the words of {@link #toString()}, with control characters as they are} */
  public String phrase() {
    return provider.equals("identity")
        ? "identity (%s)".formatted(objects)
        : "%s:%s:%s (%s)".formatted(provider, version, key, objects);
  }

  @Override
  public String toString() {
    return Printable.line(phrase());
  }
}
