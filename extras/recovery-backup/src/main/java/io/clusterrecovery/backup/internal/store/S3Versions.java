package io.clusterrecovery.backup.internal.store;

import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The versions that one listing has found. Of each name the oldest counts: a store never replaces a
 * file, so later versions and delete markers are somebody else's.
 */
public final class S3Versions {
  private final S3Bucket bucket;

  /** The only name that is listed; empty for all. */
  private final String only;

  private final List<S3Version> oldestFirst = new ArrayList<>();
  private final List<String> markers = new ArrayList<>();

  private S3Versions(S3Bucket bucket, String only) {
    this.bucket = bucket;
    this.only = only;
  }

  /** {@return the version that counts, of each file from that name on} */
  public static Map<String, S3Version> counting(S3Bucket bucket, String first) {
    NavigableMap<String, S3Version> oldest = new TreeMap<>();
    // A listing begins after its marker.
    String marker = first.length() < 2 ? null : bucket.key(first.substring(0, first.length() - 1));
    list(bucket, "", marker).oldestFirst.forEach(each -> oldest.putIfAbsent(each.name(), each));
    return oldest.tailMap(first, true);
  }

  /** {@return the versions of one file} */
  public static S3Versions of(S3Bucket bucket, String name) {
    return list(bucket, name, null);
  }

  private static S3Versions list(S3Bucket bucket, String name, @Nullable String marker) {
    S3Versions found =
        bucket.call(
            "Listing",
            "",
            "s3:ListBucketVersions",
            s3 ->
                S3Bucket.orElse(
                    () -> new S3Versions(bucket, name).addVersions(s3, marker),
                    () -> new S3Versions(bucket, name).addObjects(s3, marker)));
    // S3 lists the newest first. That order decides between versions of the same second.
    Collections.reverse(found.oldestFirst);
    found.oldestFirst.sort(Comparator.comparing(S3Version::written));
    return found;
  }

  public Optional<S3Version> oldest() {
    return oldestFirst.stream().findFirst();
  }

  List<S3Version> all() {
    return List.copyOf(oldestFirst);
  }

  /** Deletes the oldest version last, so that no other one counts after a failure half-way. */
  public void delete() {
    S3Locks.requireNone(bucket, this);
    markers.forEach(this::deleteVersion);
    for (int i = oldestFirst.size() - 1; i >= 0; i--) {
      deleteVersion(oldestFirst.get(i).id());
    }
  }

  private void deleteVersion(@Nullable String id) {
    bucket.call(
        "Deleting",
        only,
        id == null ? "s3:DeleteObject" : "s3:DeleteObjectVersion",
        s3 -> s3.deleteObject(r -> r.bucket(bucket.name()).key(bucket.key(only)).versionId(id)));
  }

  private S3Versions addVersions(S3Client s3, @Nullable String marker) {
    for (ListObjectVersionsResponse page :
        s3.listObjectVersionsPaginator(r ->
            r.bucket(bucket.name()).prefix(bucket.key(only)).delimiter("/").keyMarker(marker))) {
      for (ObjectVersion each : page.versions()) {
        add(each.key(), each.versionId(), each.size(), each.eTag(), each.lastModified());
      }
      for (DeleteMarkerEntry each : page.deleteMarkers()) {
        name(each.key()).ifPresent(name -> markers.add(each.versionId()));
      }
    }
    return this;
  }

  private S3Versions addObjects(S3Client s3, @Nullable String marker) {
    for (S3Object each :
        s3.listObjectsV2Paginator(r ->
                r.bucket(bucket.name()).prefix(bucket.key(only)).delimiter("/").startAfter(marker))
            .contents()) {
      add(each.key(), null, each.size(), each.eTag(), each.lastModified());
    }
    return this;
  }

  private void add(
      String key, @Nullable String id, @Nullable Long size, String etag, Instant written) {
    long length = requireNonNullElse(size, 0L);
    name(key).ifPresent(name -> oldestFirst.add(new S3Version(name, id, length, etag, written)));
  }

  private Optional<String> name(String key) {
    return bucket.location().name(key).filter(name -> only.isEmpty() || name.equals(only));
  }
}
