package io.clusterrecovery.backup.internal.store;

import org.jspecify.annotations.Nullable;

/**
 * The encryption that an upload asks of the server. A null value is not sent.
 *
 * @param algorithm the header {@code x-amz-server-side-encryption}
 */
public record S3Encryption(@Nullable String algorithm, @Nullable String kmsKeyId) {
  public static final S3Encryption OF_BUCKET = new S3Encryption(null, null);

  public S3Encryption {
    if (kmsKeyId != null && (algorithm == null || !algorithm.startsWith("aws:kms"))) {
      throw new IllegalStateException(
          "kmsKeyId needs the serverSideEncryption aws:kms or aws:kms:dsse");
    }
  }
}
