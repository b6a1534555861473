package io.clusterrecovery.aws.internal.calls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.clusterrecovery.internal.shared.net.ProxyUrl;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.exception.SdkClientException;

class AwsConnectionsTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String PASSWORD = "for-tests";

  @TempDir Path folder;

  /** Only the proxy is reached, and it refuses. */
  @ParameterizedTest
  @CsvSource({
    "HTTPS_PROXY, https, CONNECT aws.test:443",
    "https_proxy, https, CONNECT aws.test:443",
    "HTTP_PROXY, http, Proxy-Authorization: Basic bWU6cEA="
  })
  void request_proxyOfItsScheme_isAsked(String variable, String scheme, String line)
      throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout((int) LIMIT.toMillis());
      CompletableFuture<String> asked = Concurrently.start(() -> refuseOne(proxy));

      assertThatThrownBy(
              open(scheme + "://aws.test", variable, "me:p%40@127.0.0.1:" + proxy.getLocalPort())
                  ::getInputStream)
          .hasMessageContaining("403");

      assertThat(asked.join()).contains(line);
    }
  }

  @Test
  void proxy_serverIsInNoProxyOrHasTheOtherScheme_isNone() {
    URI server = URI.create("https://s3.aws.test");

    assertThat(ProxyUrl.forServer(server, Map.of("HTTPS_PROXY", "p", "NO_PROXY", "a, .aws.test")))
        .isEmpty();
    assertThat(ProxyUrl.forServer(server, Map.of("HTTP_PROXY", "p"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"me:a:b, a:b", "me:a%3Ab, a:b", "me, ''"})
  void login_passwordOfAProxy_isAllBehindTheFirstColon(String login, String password) {
    assertThat(
            ProxyUrl.parse("HTTPS_PROXY", "http://" + login + "@p")
                .login()
                .orElseThrow()
                .getPassword())
        .isEqualTo(password.toCharArray());
  }

  @Test
  void open_unusableSetting_isNamedWithoutItsSecret() {
    assertThatThrownBy(() -> open("https://aws.test", "HTTPS_PROXY", "http://me:hush @p"))
        .hasMessage("HTTPS_PROXY must begin with http:// and name a host")
        .hasNoCause();
    assertThatThrownBy(() -> open("https://aws.test", "AWS_CA_BUNDLE", folder + "/none.pem"))
        .hasMessageContaining("none.pem")
        .satisfies(AwsConnectionsTest::assertAdvisesBundle);
  }

  @Test
  void request_privateAuthority_worksWithTheBundleThatTheAdviceNames() throws Exception {
    KeyStore keys = newKeys();
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);
    Path bundle =
        Files.writeString(
            folder.resolve("ca.pem"),
            "-----BEGIN CERTIFICATE-----\r\n%s\r\n-----END CERTIFICATE-----\r\n"
                .formatted(
                    Base64.getMimeEncoder()
                        .encodeToString(keys.getCertificate("mykey").getEncoded())),
            StandardCharsets.UTF_16);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.start();
    try {
      String url = "https://127.0.0.1:" + server.getAddress().getPort();

      assertThatThrownBy(open(url, "AWS_CA_BUNDLE", "")::connect)
          .satisfies(AwsConnectionsTest::assertAdvisesBundle);
      assertThat(open(url, "AWS_CA_BUNDLE", bundle.toString()).getResponseCode()).isEqualTo(404);
    } finally {
      server.stop(0);
    }
  }

  private static void assertAdvisesBundle(Throwable failure) {
    assertThat(AwsAdvice.on(SdkClientException.create("failed", failure)).next())
        .contains("AWS_CA_BUNDLE");
  }

  private KeyStore newKeys() throws Exception {
    Path file = folder.resolve("keys.p12");
    Process keytool =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/keytool",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-ext",
                "san=ip:127.0.0.1",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString())
            .start();
    assertThat(keytool.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  private static HttpURLConnection open(String url, String variable, String value) {
    return new AwsConnections(Map.of(variable, value), Optional.of("no-such-profile"), LIMIT, LIMIT)
        .createConnection(URI.create(url));
  }

  private static String refuseOne(ServerSocket proxy) {
    try (Socket client = proxy.accept()) {
      String head =
          new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
              .lines()
              .takeWhile(line -> !line.isEmpty())
              .collect(Collectors.joining("\n"));
      client
          .getOutputStream()
          .write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
      return head;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
