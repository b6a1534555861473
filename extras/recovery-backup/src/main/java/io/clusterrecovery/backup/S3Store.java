package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.internal.store.S3Bucket;
import io.clusterrecovery.backup.internal.store.S3Connection;
import io.clusterrecovery.backup.internal.store.S3Download;
import io.clusterrecovery.backup.internal.store.S3Encryption;
import io.clusterrecovery.backup.internal.store.S3Location;
import io.clusterrecovery.backup.internal.store.S3Locks;
import io.clusterrecovery.backup.internal.store.S3Unfinished;
import io.clusterrecovery.backup.internal.store.S3Upload;
import io.clusterrecovery.backup.internal.store.S3Version;
import io.clusterrecovery.backup.internal.store.S3Versions;
import io.clusterrecovery.backup.internal.store.StoreNames;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Keeps backups in a bucket of Amazon S3, or of another server with its API.
 *
 * <p>In a bucket with versions, the oldest version of a name counts, also behind a delete marker:
 * the store never replaces a file, so later versions are not its own. {@link #delete} removes all
 * versions of a name, and never bypasses an object lock. A draft takes up to 16 MiB of memory and
 * 78 GiB of content. A name with a slash, {@code ..} or a leading dot causes an {@link
 * IllegalArgumentException}. Thread-safe.
 *
 * <p>The IAM policies are in {@code docs/permissions/README.md}.
 *
 * <p>Some servers reject or ignore a conditional write. So the store also announces each write by
 * an unfinished upload, and refuses if another writer has announced the same name. The store
 * retries after 429 or 503, with pauses of 31 seconds in all. The server checks each uploaded part
 * against its MD5. A download continues after up to five broken connections.
 */
public final class S3Store implements BackupStore {
  private final S3Bucket bucket;
  private final S3Encryption encryption;
  private final Runnable closing;
  private final boolean ofSegments;

  /** The versions of the last listing, so that reading one of them takes one call. */
  private volatile Map<String, S3Version> listed = Map.of();

  private S3Store(S3Bucket bucket, S3Encryption encryption, Runnable closing, boolean ofSegments) {
    this.ofSegments = ofSegments;
    this.bucket = bucket;
    this.encryption = encryption;
    this.closing = closing;
  }

  /**
   * {@return a builder of a store with its own client}
   *
   * @param location {@code s3://bucket} or {@code s3://bucket/prefix}
   * @throws IllegalArgumentException if the location has another form
   */
  public static Builder at(URI location) {
    return new Builder(S3Location.of(requireNonNull(location, "location")));
  }

  /**
   * {@return a store that uses the caller's client, and does not close it} For a server other than
   * AWS, build the client with {@code requestChecksumCalculation(WHEN_REQUIRED)}.
   *
   * @param location {@code s3://bucket} or {@code s3://bucket/prefix}
   * @throws IllegalArgumentException if the location has another form
   */
  public static S3Store on(S3Client client, URI location) {
    requireNonNull(client, "client");
    S3Location parsed = S3Location.of(requireNonNull(location, "location"));
    return new S3Store(new S3Bucket(() -> client, parsed), S3Encryption.OF_BUCKET, () -> {}, false);
  }

  @Override
  public List<Entry> list() {
    return listFrom("");
  }

  @Override
  public List<Entry> listFrom(String first) {
    Map<String, S3Version> found = S3Versions.counting(bucket, first);
    listed = found;
    return Stream.concat(
            found.values().stream().map(v -> new Entry(v.name(), v.length(), false)),
            S3Unfinished.names(bucket).stream()
                .filter(name -> name.compareTo(first) >= 0)
                .map(name -> new Entry(name, 0, true)))
        .toList();
  }

  /**
   * {@return the place {@code changes/} below this one} A segment's name has its digest, so no two
   * writers want the same one, and writes there are not announced.
   */
  @Override
  public BackupStore changes() {
    return new S3Store(bucket.below(StoreNames.CHANGES), encryption, () -> {}, true);
  }

  @Override
  public InputStream read(String name) {
    S3Version known = listed.get(StoreNames.require(name));
    if (known != null) {
      try {
        return S3Download.ifUnchanged(bucket, known);
      } catch (RefusedException e) {
        if (!S3Download.isOutdated(e)) {
          throw e;
        }
      }
    }
    return new S3Download(
        bucket, versions(name).oldest().orElseThrow(() -> StoreNames.missing(this, name)));
  }

  @Override
  public Draft create(String name) {
    return S3Upload.create(bucket, StoreNames.require(name), encryption, !ofSegments);
  }

  /**
   * {@return the legal hold or the longest retention of any version of the file} Retention in
   * governance mode counts too. Refuses if the credentials may not read locks.
   */
  @Override
  public Optional<String> lock(String name) {
    return S3Locks.find(bucket, versions(name));
  }

  @Override
  public void delete(Entry file) {
    if (file.unfinished()) {
      S3Unfinished.abortAll(bucket, StoreNames.require(file.name()));
    } else {
      versions(file.name()).delete();
    }
  }

  @Override
  public void close() {
    closing.run();
  }

  @Override
  public String toString() {
    return bucket.toString();
  }

  private S3Versions versions(String name) {
    return S3Versions.of(bucket, StoreNames.require(name));
  }

  /**
   * Collects the settings; all of them are optional. Without a profile, credentials come from the
   * AWS SDK's default chain: {@code AWS_ACCESS_KEY_ID} and related variables, web identity, the
   * profile in {@code AWS_PROFILE}, container, instance. Calling a setter twice throws an {@link
   * IllegalStateException}. Not thread-safe.
   */
  public static final class Builder {
    private final S3Location location;
    private final SetOnce<URI> endpoint = new SetOnce<>("endpoint");
    private final SetOnce<String> region = new SetOnce<>("region");
    private final SetOnce<String> profile = new SetOnce<>("profile");
    private final SetOnce<String> addressingStyle = new SetOnce<>("addressingStyle");
    private final SetOnce<String> serverSideEncryption = new SetOnce<>("serverSideEncryption");
    private final SetOnce<String> kmsKeyId = new SetOnce<>("kmsKeyId");

    private Builder(S3Location location) {
      this.location = location;
    }

    /**
     * Sends the requests to this server, by default with the bucket in the path. The region is then
     * {@code us-east-1}, unless {@link #region}, the environment or the profile sets one.
     *
     * @throws IllegalArgumentException unless it is an HTTP or HTTPS address without a user
     */
    public Builder endpoint(URI endpoint) {
      requireNonNull(endpoint, "endpoint");
      if (!String.valueOf(endpoint.getScheme()).matches("https?")
          || MasterIdentity.hostOf(endpoint).isEmpty()
          || endpoint.getRawAuthority().matches(".*[@_].*")
          || endpoint.getRawQuery() != null) {
        throw new IllegalArgumentException(
            "an endpoint is written https://host or http://host:port, without user or query");
      }
      this.endpoint.set(endpoint);
      return this;
    }

    /** Sets the region of the bucket, such as {@code eu-west-1}. */
    public Builder region(String region) {
      if (requireNonNull(region, "region").isBlank()) {
        throw new IllegalArgumentException("the region is empty");
      }
      this.region.set(region);
      return this;
    }

    /** Uses the credentials and the region of that profile in the AWS configuration files. */
    public Builder profile(String name) {
      this.profile.set(name);
      return this;
    }

    /**
     * Sets where requests name the bucket. The default is the profile's {@code addressing_style},
     * or else {@code auto}.
     *
     * @param style {@code path}; {@code virtual} for the host name; or {@code auto}, which is the
     *     path if there is an endpoint
     * @throws IllegalArgumentException for another style
     */
    public Builder addressingStyle(String style) {
      addressingStyle.set(oneOf(style, "path", "virtual", "auto"));
      return this;
    }

    /**
     * Asks the server to encrypt each upload, as a bucket policy may demand.
     *
     * @param algorithm {@code AES256}, {@code aws:kms} or {@code aws:kms:dsse}
     * @throws IllegalArgumentException for another algorithm
     */
    public Builder serverSideEncryption(String algorithm) {
      serverSideEncryption.set(oneOf(algorithm, "AES256", "aws:kms", "aws:kms:dsse"));
      return this;
    }

    /** Sets the key for a {@link #serverSideEncryption} by KMS: its id, alias or ARN. */
    public Builder kmsKeyId(String key) {
      kmsKeyId.set(key);
      return this;
    }

    private static String oneOf(String given, String... valid) {
      return Stream.of(valid)
          .filter(given::equalsIgnoreCase)
          .findFirst()
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "'%s' is unknown. Valid: %s".formatted(given, String.join(", ", valid))));
    }

    /**
     * {@return the store} Reads no file and sends no request. The store's first call refuses if the
     * profile, the region or the credentials are missing.
     *
     * @throws IllegalStateException if there is a KMS key, but no encryption by KMS
     */
    public S3Store build() {
      S3Connection connection =
          new S3Connection(
              endpoint.optional(),
              region.optional(),
              profile.optional(),
              addressingStyle.optional());
      S3Encryption encryption =
          new S3Encryption(
              serverSideEncryption.optional().orElse(null), kmsKeyId.optional().orElse(null));
      return new S3Store(new S3Bucket(connection, location), encryption, connection::close, false);
    }

    @Override
    public String toString() {
      return location + ", not built yet";
    }
  }
}
