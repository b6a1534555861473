package io.clusterrecovery.backup.internal.store;

import io.clusterrecovery.aws.AwsHttp;
import io.clusterrecovery.aws.internal.shared.AwsProfile;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** A store's own client. It is made at the first request, because that reads files. Thread-safe. */
public final class S3Connection implements Supplier<S3Client> {
  private static final Duration CONNECTION_LIMIT = Duration.ofSeconds(5);
  private static final Duration SOCKET_LIMIT = Duration.ofMinutes(1);

  /** Ends a request that is stuck in sending; the limit of the socket holds only for reading. */
  private static final Duration ATTEMPT_LIMIT = Duration.ofMinutes(5);

  private final Optional<URI> endpoint;
  private final Optional<String> region;
  private final Optional<String> profile;
  private final Optional<String> addressingStyle;
  private final List<SdkAutoCloseable> opened = new ArrayList<>();
  private @Nullable S3Client client;
  private boolean closed;

  public S3Connection(
      Optional<URI> endpoint,
      Optional<String> region,
      Optional<String> profile,
      Optional<String> addressingStyle) {
    this.endpoint = endpoint;
    this.region = region;
    this.profile = profile;
    this.addressingStyle = addressingStyle;
  }

  @Override
  public synchronized S3Client get() {
    if (closed) {
      throw new IllegalStateException("the store is closed");
    }
    if (client == null) {
      profile.ifPresent(S3Connection::requireProfile);
      Region found = region();
      AwsCredentialsProvider credentials = AwsProfile.of(profile).openCredentials();
      opened.add((SdkAutoCloseable) credentials);
      client = builder(found, credentials).build();
      opened.add(client);
    }
    return client;
  }

  public synchronized void close() {
    closed = true;
    opened.forEach(SdkAutoCloseable::close);
    opened.clear();
  }

  /**
   * With the SDK's default checksums, SeaweedFS 4.18 refuses some parts with InvalidDigest. Each
   * upload has a Content-MD5 instead.
   */
  S3ClientBuilder builder(Region found, AwsCredentialsProvider credentials) {
    S3ClientBuilder builder =
        S3Client.builder()
            .region(found)
            .credentialsProvider(explained(credentials))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .httpClient(AwsHttp.client(profile, CONNECTION_LIMIT, SOCKET_LIMIT))
            .overrideConfiguration(settings -> {
              settings.apiCallAttemptTimeout(ATTEMPT_LIMIT);
              profile.ifPresent(settings::defaultProfileName);
            });
    endpoint.ifPresent(builder::endpointOverride);
    return builder.forcePathStyle(hasBucketInPath());
  }

  private boolean hasBucketInPath() {
    return addressingStyle
        .or(this::styleOfProfile)
        .filter(style -> !style.equals("auto"))
        .map("path"::equals)
        .orElse(endpoint.isPresent());
  }

  private Optional<String> styleOfProfile() {
    return ProfileFile.defaultProfileFile()
        .profile(profile.orElseGet(ProfileFileSystemSetting.AWS_PROFILE::getStringValueOrThrow))
        .flatMap(found -> found.property("s3.addressing_style"));
  }

  /** With an endpoint, the instance is not asked: its region says nothing of another server. */
  Region region() {
    if (region.isPresent()) {
      return Region.of(region.get());
    }
    AwsProfile configured = AwsProfile.of(profile);
    return endpoint.isPresent()
        ? configured.findConfiguredRegion().orElse(Region.US_EAST_1)
        : configured.findRegion().orElseThrow(S3Failures::noRegion);
  }

  private AwsCredentialsProvider explained(AwsCredentialsProvider credentials) {
    return () -> {
      try {
        return credentials.resolveCredentials();
      } catch (RuntimeException e) {
        throw S3Failures.noCredentials(profile);
      }
    };
  }

  private static void requireProfile(String name) {
    ProfileFile files = ProfileFile.defaultProfileFile();
    if (files.profile(name).isEmpty()) {
      throw S3Failures.noProfile(name, files.profiles().keySet());
    }
  }
}
