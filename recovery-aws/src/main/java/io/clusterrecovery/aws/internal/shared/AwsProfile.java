package io.clusterrecovery.aws.internal.shared;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.internal.credentials.RoleProfiles;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProvider;
import software.amazon.awssdk.regions.providers.InstanceProfileRegionProvider;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;

/**
 * Finds credentials and region as the AWS command line does, where the AWS SDK for Java differs.
 * {@link AwsClients} and the store of backups use it. Immutable and thread-safe.
 */
public final class AwsProfile {
  private final Optional<String> name;

  private AwsProfile(Optional<String> name) {
    this.name = name;
  }

  /**
   * {@return the profile of that name} Reads no file.
   *
   * @param name empty for the environment, and the profile in {@code AWS_PROFILE}
   */
  public static AwsProfile of(Optional<String> name) {
    return new AwsProfile(requireNonNull(name, "name"));
  }

  /**
   * {@return a new provider, which the caller closes as an {@link AutoCloseable}} A profile that
   * was named outweighs keys in the environment.
   */
  public AwsCredentialsProvider openCredentials() {
    Supplier<ProfileFile> files = RoleProfiles::read;
    return name.isPresent()
        ? ProfileCredentialsProvider.builder().profileFile(files).profileName(name.get()).build()
        : DefaultCredentialsProvider.builder().profileFile(files).build();
  }

  /**
   * {@return the region in {@code AWS_REGION}, else in {@code AWS_DEFAULT_REGION}, else in the
   * profile}
   */
  public Optional<Region> findConfiguredRegion() {
    // https://docs.aws.amazon.com/cli/latest/userguide/cli-configure-envvars.html
    return ask(new SystemSettingsRegionProvider())
        .or(() ->
            Optional.ofNullable(System.getenv("AWS_DEFAULT_REGION"))
                .filter(id -> !id.isBlank())
                .map(Region::of))
        .or(() -> ask(new AwsProfileRegionProvider(null, name.orElse(null))));
  }

  /**
   * {@return the configured region, or else that of the EC2 instance on which this process runs}
   */
  public Optional<Region> findRegion() {
    return findConfiguredRegion().or(() -> ask(new InstanceProfileRegionProvider()));
  }

  /** A provider throws if it has no region. */
  private static Optional<Region> ask(AwsRegionProvider provider) {
    try {
      return Optional.ofNullable(provider.getRegion());
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(AwsProfile.class).debug("a source has no AWS region", e);
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return name.map("AWS profile "::concat).orElse("AWS profile of the environment");
  }
}
