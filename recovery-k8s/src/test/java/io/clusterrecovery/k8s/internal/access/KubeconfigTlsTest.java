package io.clusterrecovery.k8s.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.k8s.Pkcs10s;
import io.clusterrecovery.k8s.SelfSigned;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.kubernetes.client.openapi.ApiClient;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import okhttp3.Request;
import okhttp3.Response;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls over TLS, to a server that wants a client certificate and has one for another name. */
class KubeconfigTlsTest {
  private static final String NAME = "api-int.example.com";

  @TempDir Path folder;
  private SelfSigned identity;
  private HttpsServer server;
  private String asked = "";
  private String client = "";

  @BeforeEach
  void start() throws Exception {
    identity = SelfSigned.of(Stream.of(NAME, "localhost", "localhost-recovery").map(Pkcs10s::dns));
    SSLContext context = identity.tls();
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(context) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters tls = context.getDefaultSSLParameters();
            tls.setNeedClientAuth(true);
            parameters.setSSLParameters(tls);
          }
        });
    server.createContext("/", this::handle);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void call_serverNameAndPluginsCertificate_areUsedForTls() throws Exception {
    String json =
        """
        {"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
         "status": {"clientCertificateData": "%s", "clientKeyData": "%s"}}
        """
            .formatted(
                identity.certificatePem().replace("\n", "\\n"),
                identity.keyPem().replace("\n", "\\n"));
    Path printed = Files.writeString(folder.resolve("printed"), json);

    assertThat(
            call(
                "https://127.0.0.1",
                NAME,
                """
                {exec: {apiVersion: client.authentication.k8s.io/v1, command: cat, args: ['%s']}}\
                """
                    .formatted(printed)))
        .isEqualTo(200);
    assertThat(asked).contains(NAME);
    assertThat(client).isEqualTo("CN=me");
  }

  /** As in the kubeconfigs on a master of OpenShift, whose API server chooses by the name. */
  @ParameterizedTest
  @CsvSource({
    "https://localhost, '', localhost",
    "https://127.0.0.1, localhost-recovery, localhost-recovery",
  })
  void call_nameWithoutDot_isSentToo(String server, String name, String sent) throws Exception {
    assertThat(call(server, name, userWithCertificate())).isEqualTo(200);
    assertThat(asked).contains(sent);
  }

  /** Classes that are loaded anew are initialized anew, as in a young JVM. */
  @Test
  void client_firstOfAJvm_addsNoSecurityProvider() throws Exception {
    Path config = config("https://localhost", "", userWithCertificate());
    Security.removeProvider(BouncyCastleProvider.PROVIDER_NAME);
    @Nullable Provider added;
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();

    try (URLClassLoader young =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(young);
      Class<?> access = young.loadClass(KubeAccess.class.getName());
      Object opened = access.getMethod("kubeconfig", Path.class).invoke(null, config);
      access.getMethod("client").invoke(opened);
    } finally {
      thread.setContextClassLoader(usual);
      added = Security.getProvider(BouncyCastleProvider.PROVIDER_NAME);
      Security.removeProvider(BouncyCastleProvider.PROVIDER_NAME);
    }

    assertThat(added).isNull();
  }

  private static URL[] classPath() throws MalformedURLException {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  private String userWithCertificate() throws Exception {
    return "{client-certificate-data: %s, client-key-data: %s}"
        .formatted(base64(identity.certificatePem()), base64(identity.keyPem()));
  }

  @Test
  void readServerNames_overTls_hasThoseOfTheCertificate() throws Exception {
    Files.writeString(folder.resolve("key.pem"), identity.keyPem());
    Path config =
        config("https://127.0.0.1", NAME, "{client-certificate: ca.pem, client-key: key.pem}");
    ApiClient client =
        new AccessSource.Kubeconfig(List.of(config), Map.of()).client(Optional.empty(), true);

    assertThat(KubeApi.of(client).readServerNames()).contains("127.0.0.1", NAME);
  }

  /** {@return the status of the answer to a call by a kubeconfig} */
  private int call(String address, String name, String user) throws Exception {
    Path config = config(address, name, user);
    ApiClient api =
        new AccessSource.Kubeconfig(List.of(config), Map.of()).client(Optional.empty(), true);
    Request request = new Request.Builder().url(api.getBasePath() + "/version").build();
    try (Response response = api.getHttpClient().newCall(request).execute()) {
      return response.code();
    }
  }

  private Path config(String address, String name, String user) throws Exception {
    Path ca = Files.writeString(folder.resolve("ca.pem"), identity.certificatePem());
    return Files.writeString(
        folder.resolve("config"),
        """
        current-context: it
        contexts: [{name: it, context: {cluster: it, user: me}}]
        clusters:
        - name: it
          cluster: {server: '%s:%d', certificate-authority: %s, tls-server-name: '%s'}
        users:
        - {name: me, user: %s}
        """
            .formatted(address, server.getAddress().getPort(), ca.getFileName(), name, user));
  }

  private void handle(HttpExchange exchange) throws IOException {
    ExtendedSSLSession session = (ExtendedSSLSession) ((HttpsExchange) exchange).getSSLSession();
    asked = session.getRequestedServerNames().toString();
    client = session.getPeerPrincipal().getName();
    exchange.sendResponseHeaders(200, -1);
    exchange.close();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
