package io.clusterrecovery.etcd.internal.components;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.clusterrecovery.etcd.internal.client.PeerKey;
import io.clusterrecovery.etcd.internal.client.PemFile;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.KeyStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateTrialTest {
  private final FakeHost host = FakeHost.named("m0");

  @BeforeEach
  void writePairs() {
    for (String name : List.of("a", "b")) {
      CertificateAuthority own = CertificateAuthority.create(name);
      host.file("/" + name + ".crt", own.certificate()).file("/" + name + ".key", own.key());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "servingInfo: {namedCertificates: [{certFile: /a.crt, keyFile: /a.key}, {certFile: /b.crt, keyFile: %s}]}",
        "{servingInfo: {certFile: /a.crt, keyFile: /a.key}, storageConfig: {certFile: /b.crt, keyFile: %s}}"
      })
  void tryPairs_severalPairsInOneFile_comparesEachCertificateWithItsOwnKey(String config) {
    assertThat(tryPairs(config.formatted("/b.key"))).isEmpty();
    assertThat(tryPairs(config.formatted("/a.key")))
        .singleElement()
        .asString()
        .contains("/b.crt", "does not belong to the key /a.key");
  }

  /** The server knows the token "good", and lets only the token "allowed" list anything. */
  @ParameterizedTest
  @CsvSource({
    "allowed, '', ''",
    "good, '', who may not list Services",
    "bad, rejects the token in /conf, ''"
  })
  void tryLoginAndRights_sendWhatTheKubeconfigHas(String token, String login, String rights)
      throws Exception {
    CertificateAuthority authority = CertificateAuthority.create("ca");
    HttpsServer server = serve(authority.issue("api", List.of(), List.of("10.0.0.1")));
    try {
      host.file("/ca.crt", authority.certificate())
          .listens("10.0.0.1", 6443, server.getAddress().getPort());
      String config =
          """
          {current-context: c, contexts: [{name: c, context: {cluster: c, user: c}}], users: [{name: c, user: {token: %s}}],
           clusters: [{name: c, cluster: {server: 'https://10.0.0.1:6443', certificate-authority: /ca.crt}}]}
          """
              .formatted(token);
      ProgramSettings settings = settings("--kubeconfig=/conf", config);
      ClientSettings client =
          new ClientSettings(
              "kube-scheduler", settings.find("server").orElseThrow(), settings.in("/conf"));
      CertificateTrial trial = new CertificateTrial(host, Instant.now());
      URI url = client.urls().getFirst();

      assertFinds(trial.tryLogin(client, url, Optional.empty()), login);
      assertFinds(trial.tryRights(client, url), rights);
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "M0, --v=2, ''",
    "other, --v=2, calls itself other",
    "other, --hostname-override=m0, ''",
    "other, --cloud-provider=aws, ''"
  })
  void tryNodeName_kubeletHasAnotherNameThanItsCertificate_namesBoth(
      String hostName, String flag, String words) {
    KeyAndCertificate node =
        CertificateAuthority.create("ca")
            .issue("system:node:m0", List.of("system:nodes"), List.of());
    host.file("/node.crt", node.certificate()).file("/node.key", node.key());
    ProgramSettings login =
        settings(
            "--config=/conf",
            "{server: 'https://api', client-certificate: /node.crt, client-key: /node.key}");
    ClientSettings client =
        new ClientSettings("kubelet", login.find("server").orElseThrow(), login);

    assertFinds(
        new CertificateTrial(host, Instant.now()).tryNodeName(client, settings(flag, ""), hostName),
        words);
  }

  @ParameterizedTest
  @CsvSource({
    "false, '', with 401",
    "false, 'httpHeaders: [{name: Authorization}]', ''",
    "true, '', ''"
  })
  void walk_apiServerRejectsItsOwnProbe_isNotProven(boolean anonymous, String headers, String words)
      throws Exception {
    HttpsServer server =
        serve(CertificateAuthority.create("ca").issue("api", List.of(), List.of()));
    try {
      PrintedMaster master = new PrintedMaster();
      master.host.listens("10.0.0.1", 6443, server.getAddress().getPort());
      master.pod("kube-apiserver", "--anonymous-auth=" + anonymous);
      master.manifests.compute(
          "kube-apiserver",
          (_, pod) ->
              pod.replace(
                  "image:",
                  "livenessProbe: {httpGet: {host: 10.0.0.1, port: 6443, path: /livez, scheme: HTTPS, %s}}, image:"
                      .formatted(headers)));

      assertFinds(
          master.walk().stream()
              .filter(one -> one.link().state().isBroken())
              .findFirst()
              .map(one -> new Mismatch(one.evidence(), one.cure())),
          words);
    } finally {
      server.stop(0);
    }
  }

  private static void assertFinds(Optional<Mismatch> found, String words) {
    assertThat(found.isEmpty()).as("%s", found).isEqualTo(words.isEmpty());
    assertThat(found.map(Mismatch::found).orElse("")).contains(words);
  }

  private static HttpsServer serve(KeyAndCertificate own) throws Exception {
    SSLContext tls = SSLContext.getInstance("TLS");
    PeerKey pair =
        PeerKey.of(
            PemFile.of("certificate", own.certificate().getBytes(UTF_8)),
            PemFile.of("key", own.key().getBytes(UTF_8)));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("api", pair.key(), new char[0], pair.getCertificateChain("api"));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        call -> {
          String login = String.valueOf(call.getRequestHeaders().getFirst("Authorization"));
          boolean open = call.getRequestURI().getPath().equals("/version");
          call.sendResponseHeaders(
              switch (login) {
                case "Bearer allowed" -> 200;
                case "Bearer good" -> open ? 200 : 403;
                default -> 401;
              },
              -1);
          call.close();
        });
    server.start();
    return server;
  }

  private List<Mismatch> tryPairs(String config) {
    return new CertificateTrial(host, Instant.EPOCH)
        .tryPairs(settings("--openshift-config=/config", config));
  }

  private static ProgramSettings settings(String flag, String config) {
    Invocation server =
        new Invocation(
            Invocation.Origin.POD,
            "kube-apiserver",
            List.of("kube-apiserver", flag),
            "",
            Map.of(),
            path -> path,
            Optional.empty());
    return ProgramSettings.of(server, path -> Optional.of(config));
  }
}
