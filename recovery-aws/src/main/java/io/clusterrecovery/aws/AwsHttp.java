package io.clusterrecovery.aws;

import io.clusterrecovery.aws.internal.calls.AwsConnections;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * HTTP clients that find proxy and authorities as the AWS command line does: by {@code
 * HTTPS_PROXY}, {@code HTTP_PROXY}, {@code NO_PROXY}, and {@code AWS_CA_BUNDLE} or the profile's
 * {@code ca_bundle}. Without these, Java's own settings count. {@link AwsClients} and the store of
 * backups use them.
 */
public final class AwsHttp implements SdkHttpService {
  private static final Duration USUAL_CONNECTION_LIMIT = Duration.ofSeconds(2);
  private static final Duration USUAL_SOCKET_LIMIT = Duration.ofSeconds(30);

  /** For the AWS SDK; see {@link #installAsDefault}. */
  public AwsHttp() {}

  /**
   * {@return a client} A request fails if the proxy's address or the bundle is unusable.
   *
   * @param profile empty for that of {@code AWS_PROFILE}
   */
  public static SdkHttpClient client(
      Optional<String> profile, Duration connectionLimit, Duration socketLimit) {
    return UrlConnectionHttpClient.create(
        new AwsConnections(System.getenv(), profile, connectionLimit, socketLimit));
  }

  /**
   * Lets the AWS SDK use such clients for roles and single sign-on too, and lets Java log in to a
   * proxy for HTTPS. This sets two system properties unless they are set, so it affects the whole
   * process. Call it before the first request.
   */
  public static void installAsDefault() {
    System.getProperties()
        .putIfAbsent("software.amazon.awssdk.http.service.impl", AwsHttp.class.getName());
    // The JDK's conf/net.properties forbids Basic here.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  /** {@return the advice for a request that got no answer, with the settings that can help} */
  public static String adviceOn(Throwable failure) {
    return AwsConnections.adviceOn(failure);
  }

  @Override
  public SdkHttpClient.Builder<?> createHttpClientBuilder() {
    return new Usual();
  }

  @Override
  public String toString() {
    return "HTTP clients for AWS";
  }

  private static final class Usual implements SdkHttpClient.Builder<Usual> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      return client(Optional.empty(), USUAL_CONNECTION_LIMIT, USUAL_SOCKET_LIMIT);
    }
  }
}
