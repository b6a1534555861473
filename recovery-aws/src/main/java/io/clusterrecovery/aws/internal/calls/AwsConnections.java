package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.net.ProxyUrl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStoreException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionFactory;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/**
 * Opens each connection with the proxy and the authorities of the environment. The AWS SDK by
 * itself reads only {@code HTTP_PROXY}, whatever the endpoint's scheme is, and no bundle.
 * Thread-safe.
 */
public final class AwsConnections implements UrlConnectionFactory {
  private static final int HTTP_PORT = 80;

  private final Map<String, String> environment;
  private final Optional<String> profile;
  private final Duration connectionLimit;
  private final Duration socketLimit;

  // The JDK uses a connection again only with the same factory and authenticator.
  private final Map<ProxyUrl, Authenticator> logins = new ConcurrentHashMap<>();
  private @Nullable SSLSocketFactory sockets;

  public AwsConnections(
      Map<String, String> environment,
      Optional<String> profile,
      Duration connectionLimit,
      Duration socketLimit) {
    this.environment = environment;
    this.profile = profile;
    this.connectionLimit = connectionLimit;
    this.socketLimit = socketLimit;
  }

  /** {@return the advice for a request that got no answer} */
  public static String adviceOn(Throwable failure) {
    if (Causes.include(failure, SSLHandshakeException.class)
        || Causes.include(failure, KeyStoreException.class)) {
      return "Check the certificate of the server. For a private CA, set AWS_CA_BUNDLE to its PEM file.";
    }
    return "Check the endpoint, the region and the network of this machine. For a proxy, set HTTPS_PROXY and NO_PROXY.";
  }

  @Override
  public HttpURLConnection createConnection(URI server) {
    Optional<ProxyUrl> proxy = ProxyUrl.forServer(server, environment);
    try {
      HttpURLConnection connection =
          proxy.isPresent()
              ? openThrough(proxy.get(), server)
              : (HttpURLConnection) server.toURL().openConnection();
      connection.setConnectTimeout(Math.toIntExact(connectionLimit.toMillis()));
      connection.setReadTimeout(Math.toIntExact(socketLimit.toMillis()));
      if (connection instanceof HttpsURLConnection secure) {
        secure.setSSLSocketFactory(sockets());
      }
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private HttpURLConnection openThrough(ProxyUrl proxy, URI server) throws IOException {
    if (!"http".equals(proxy.uri().getScheme()) || MasterIdentity.hostOf(proxy.uri()).isEmpty()) {
      throw SdkClientException.create(proxy + " must begin with http:// and name a host");
    }
    HttpURLConnection connection =
        (HttpURLConnection)
            server.toURL().openConnection(new Proxy(Proxy.Type.HTTP, proxy.address(HTTP_PORT)));
    if (!(connection instanceof HttpsURLConnection)) {
      proxy
          .authorization()
          .ifPresent(basic -> connection.setRequestProperty("Proxy-Authorization", basic));
    } else if (proxy.login().isPresent()) {
      connection.setAuthenticator(logins.computeIfAbsent(proxy, AwsConnections::authenticator));
    }
    return connection;
  }

  private static Authenticator authenticator(ProxyUrl proxy) {
    return new Authenticator() {
      @Override
      protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == RequestorType.PROXY ? proxy.login().orElseThrow() : null;
      }
    };
  }

  private synchronized SSLSocketFactory sockets() {
    if (sockets == null) {
      sockets =
          Optional.ofNullable(environment.get("AWS_CA_BUNDLE"))
              .filter(file -> !file.isBlank())
              .or(this::bundleOfProfile)
              .map(file -> trusting(Path.of(file.strip())))
              .orElseGet(HttpsURLConnection::getDefaultSSLSocketFactory);
    }
    return sockets;
  }

  private Optional<String> bundleOfProfile() {
    return ProfileFile.defaultProfileFile()
        .profile(profile.orElseGet(ProfileFileSystemSetting.AWS_PROFILE::getStringValueOrThrow))
        .flatMap(found -> found.property("ca_bundle"));
  }

  /** As on the command line, the bundle takes the place of the usual authorities. */
  private static SSLSocketFactory trusting(Path bundle) {
    try {
      String pem = EditedText.decode(Files.readAllBytes(bundle));
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, new TrustManager[] {Certificates.trustManagerOf(pem)}, null);
      return tls.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      // With an IOException as its cause, the request would be repeated.
      String found = "the CA bundle %s cannot be read: %s".formatted(bundle, FailureText.of(e));
      throw SdkClientException.create(found, new KeyStoreException(found));
    }
  }
}
