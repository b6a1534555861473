package io.clusterrecovery.backup.internal.store;

import java.net.URI;
import java.util.Optional;

/**
 * Where in S3 a store is.
 *
 * @param bucket the name of the bucket
 * @param prefix how all keys begin: empty, or ending with a slash
 */
public record S3Location(String bucket, String prefix) {
  /** Parses {@code s3://bucket[/prefix]}. A wrong value is not repeated: it may hold a key. */
  public static S3Location of(URI uri) {
    String bucket = uri.getRawAuthority();
    if (!"s3".equals(uri.getScheme())
        || bucket == null
        || !bucket.matches("[\\w.-]+")
        || uri.getRawQuery() != null
        || uri.getRawFragment() != null) {
      throw new IllegalArgumentException(
          "a store in S3 is written s3://bucket or s3://bucket/prefix, without user, port or query");
    }
    String path = uri.getPath().replaceAll("^/|/$", "");
    String prefix = path.isEmpty() ? "" : path + "/";
    if (("/" + prefix).matches(".*/\\.{0,2}/.*")) {
      throw new IllegalArgumentException(
          "the prefix '%s' has a part that is empty, '.' or '..'".formatted(path));
    }
    return new S3Location(bucket, prefix);
  }

  String key(String name) {
    return prefix + name;
  }

  /** {@return the name of a key; empty if the key is no file of this store} */
  Optional<String> name(String key) {
    return key.startsWith(prefix)
        ? Optional.of(key.substring(prefix.length())).filter(StoreNames::isValid)
        : Optional.empty();
  }

  @Override
  public String toString() {
    return ("s3://" + bucket + "/" + prefix).replaceFirst("/$", "");
  }
}
