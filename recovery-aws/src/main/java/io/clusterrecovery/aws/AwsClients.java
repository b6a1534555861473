package io.clusterrecovery.aws;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.aws.internal.shared.AwsProfile;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Ready-made clients for Route 53 and Elastic Load Balancing, with the same configuration as the
 * AWS command line.
 *
 * <p>Credentials come from the given profile, or from the SDK's default chain: {@code
 * AWS_ACCESS_KEY_ID} and related variables, web identity, the profile in {@code AWS_PROFILE}
 * (including roles and single sign-on), container, instance. The region is the given one, or that
 * of {@link AwsProfile#findRegion}. {@code AWS_ENDPOINT_URL}, {@code AWS_ENDPOINT_URL_ROUTE_53},
 * {@code AWS_ENDPOINT_URL_ELASTIC_LOAD_BALANCING_V2} and {@code endpoint_url} in the profile are
 * used, unless {@link Builder#endpoint(URI)} is set. For a proxy or a private CA, see {@link
 * AwsHttp}.
 *
 * <p>A connection may take 2 seconds and an answer 10 seconds; after that, the operation repeats
 * the call. Thread-safe. Closing this object closes both clients.
 */
public final class AwsClients implements AutoCloseable {
  private static final Duration CONNECTION_LIMIT = Duration.ofSeconds(2);
  private static final Duration SOCKET_LIMIT = Duration.ofSeconds(10);

  private final SdkHttpClient http;
  private final SdkAutoCloseable credentials;
  private final Route53Client route53;
  private final ElasticLoadBalancingV2Client loadBalancing;
  private final Region region;
  private final AwsCredentialsProvider provider;
  private final Optional<String> profile;
  private final Optional<URI> endpoint;
  private final Map<Class<?>, SdkAutoCloseable> others = new HashMap<>();

  private AwsClients(Builder settings) {
    this.profile = Optional.ofNullable(settings.profile);
    this.endpoint = Optional.ofNullable(settings.endpoint);
    this.region = region(settings);
    this.provider = AwsProfile.of(profile).openCredentials();
    this.credentials = (SdkAutoCloseable) provider;
    this.http = AwsHttp.client(profile, CONNECTION_LIMIT, SOCKET_LIMIT);
    this.route53 = orUnusable(Route53Client.class, () -> set(Route53Client.builder()).build());
    this.loadBalancing =
        orUnusable(
            ElasticLoadBalancingV2Client.class,
            () -> set(ElasticLoadBalancingV2Client.builder()).build());
  }

  /** {@return a builder of clients that use the environment and the builder's settings} */
  public static Builder fromEnvironment() {
    return new Builder();
  }

  /** {@return the client for {@link DnsUpdater#on}} */
  public Route53Client route53() {
    return route53;
  }

  /** {@return the client for {@link LoadBalancerUpdater#on}} */
  public ElasticLoadBalancingV2Client loadBalancing() {
    return loadBalancing;
  }

  /** Closes both clients. */
  @Override
  public void close() {
    route53.close();
    loadBalancing.close();
    closeOthers();
    http.close();
    credentials.close();
  }

  @Override
  public String toString() {
    return "AwsClients[" + region + "]";
  }

  /** {@return the client of a service whose library is optional} Made at the first call. */
  synchronized <
          B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C extends SdkAutoCloseable>
      C client(Class<C> type, Supplier<B> builder) {
    return type.cast(others.computeIfAbsent(type, any -> set(builder.get()).build()));
  }

  private synchronized void closeOthers() {
    others.values().forEach(SdkAutoCloseable::close);
  }

  private <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> B set(B builder) {
    builder.region(region).credentialsProvider(provider).httpClient(http);
    // The endpoint may be a matter of the profile, so the client has to know which one it is.
    profile.ifPresent(name -> builder.overrideConfiguration(c -> c.defaultProfileName(name)));
    endpoint.ifPresent(builder::endpointOverride);
    return builder;
  }

  /**
   * {@return the client} If AWS's jars do not fit each other, each call of the client throws that
   * failure. So the plans that need AWS refuse, and the program can still use the other operations.
   */
  @SuppressWarnings("ReferenceEquality") // a proxy's own equals
  private static <C> C orUnusable(Class<C> type, Supplier<C> client) {
    try {
      return client.get();
    } catch (LinkageError conflict) {
      InvocationHandler failing =
          (self, method, arguments) ->
              switch (method.getName()) {
                case "close" -> null;
                case "toString" -> "unusable " + type.getSimpleName();
                case "hashCode" -> System.identityHashCode(self);
                case "equals" -> self == arguments[0];
                default -> throw conflict;
              };
      return type.cast(
          Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, failing));
    }
  }

  private static Region region(Builder settings) {
    if (settings.region != null) {
      return Region.of(settings.region);
    }
    return AwsProfile.of(Optional.ofNullable(settings.profile))
        .findRegion()
        .orElseThrow(() ->
            new IllegalStateException(
                "no region is set: set AWS_REGION or the region of the profile, or "
                    + Setting.SET_REGION));
  }

  /**
   * Collects the settings; all of them are optional. Calling a setter twice throws an {@link
   * IllegalStateException} that names the first value. Not thread-safe.
   */
  public static final class Builder {
    private @Nullable String profile;
    private @Nullable String region;
    private @Nullable URI endpoint;

    private Builder() {}

    /**
     * Uses the credentials, region and endpoint of that profile in the AWS configuration files.
     *
     * @throws IllegalArgumentException if there is no such profile
     */
    public Builder profile(String name) {
      requireNonNull(name, "name");
      ProfileFile files = ProfileFile.defaultProfileFile();
      if (files.profile(name).isEmpty()) {
        throw new IllegalArgumentException(
            "there is no profile '%s'; profiles: %s".formatted(name, files.profiles().keySet()));
      }
      this.profile = SetOnce.value("profile", profile, name);
      return this;
    }

    /** Sets the region, such as {@code eu-west-1}. Route 53 has no regions. */
    public Builder region(String region) {
      this.region = SetOnce.value("region", this.region, region);
      return this;
    }

    /** Sends the requests of both services to this endpoint, regardless of the environment. */
    public Builder endpoint(URI endpoint) {
      this.endpoint = SetOnce.value("endpoint", this.endpoint, endpoint);
      return this;
    }

    /**
     * {@return the clients} Reads the environment and the configuration files. Sends no request,
     * unless only the instance that this process runs on knows the region.
     *
     * @throws IllegalStateException if no region is given and none can be found
     */
    public AwsClients build() {
      return LibraryConflicts.refusing(() -> new AwsClients(this));
    }

    @Override
    public String toString() {
      return "AWS clients, not built yet";
    }
  }
}
