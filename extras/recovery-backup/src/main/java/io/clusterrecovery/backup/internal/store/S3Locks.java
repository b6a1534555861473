package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHold;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;

/**
 * Reads object locks. It does not use HeadObject, which leaves a lock out without an error if the
 * caller may not read it (API reference of Amazon S3, HeadObject).
 */
public final class S3Locks {
  /**
   * The servers' error codes for a bucket or a version without a lock, and for a deleted version.
   */
  private static final String[] NONE = {
    "ObjectLockConfigurationNotFoundError",
    "NoSuchObjectLockConfiguration",
    "NoSuchObjectLegalHold",
    "NoSuchKey",
    "NoSuchVersion"
  };

  private S3Locks() {}

  /** {@return why one of the versions cannot be deleted; empty if all can} */
  public static Optional<String> find(S3Bucket bucket, S3Versions file) {
    List<S3Version> versions = file.all();
    if (versions.isEmpty() || !hasObjectLock(bucket)) {
      return Optional.empty();
    }
    if (versions.stream().anyMatch(each -> isHeld(bucket, each))) {
      return Optional.of("under a legal hold");
    }
    return versions.stream()
        .flatMap(each -> retention(bucket, each).stream())
        .filter(each -> each.retainUntilDate() != null)
        .filter(each -> each.retainUntilDate().isAfter(Instant.now()))
        .max(Comparator.comparing(ObjectLockRetention::retainUntilDate))
        .map(longest ->
            "locked until %s (%s mode)"
                .formatted(
                    longest.retainUntilDate(),
                    String.valueOf(longest.modeAsString()).toLowerCase(Locale.ROOT)));
  }

  static void requireNone(S3Bucket bucket, S3Versions file) {
    Optional<String> lock = find(bucket, file);
    if (lock.isPresent()) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "%s is %s.".formatted(bucket.path(file.all().get(0).name()), lock.get()),
          "Delete the file after its lock has ended or was lifted.");
    }
  }

  private static boolean hasObjectLock(S3Bucket bucket) {
    return bucket.call(
        "Reading the object lock of",
        "",
        "s3:GetBucketObjectLockConfiguration",
        s3 ->
            S3Bucket.orElse(
                () -> s3.getObjectLockConfiguration(r -> r.bucket(bucket.name())) != null,
                () -> false,
                NONE));
  }

  private static boolean isHeld(S3Bucket bucket, S3Version version) {
    String key = bucket.key(version.name());
    return S3Locks.<ObjectLockLegalHold>read(
            bucket,
            version,
            "s3:GetObjectLegalHold",
            s3 ->
                s3.getObjectLegalHold(r -> r.bucket(bucket.name()).key(key).versionId(version.id()))
                    .legalHold())
        .filter(hold -> hold.status() == ObjectLockLegalHoldStatus.ON)
        .isPresent();
  }

  private static Optional<ObjectLockRetention> retention(S3Bucket bucket, S3Version version) {
    String key = bucket.key(version.name());
    return read(
        bucket,
        version,
        "s3:GetObjectRetention",
        s3 ->
            s3.getObjectRetention(r -> r.bucket(bucket.name()).key(key).versionId(version.id()))
                .retention());
  }

  private static <T> Optional<T> read(
      S3Bucket bucket, S3Version version, String permission, Function<S3Client, T> request) {
    return bucket.call(
        "Reading the lock of",
        version.name(),
        permission,
        s3 -> S3Bucket.orElse(() -> Optional.ofNullable(request.apply(s3)), Optional::empty, NONE));
  }
}
