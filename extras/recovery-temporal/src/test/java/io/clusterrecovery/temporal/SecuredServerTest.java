package io.clusterrecovery.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.temporal.internal.command.Arguments;
import io.clusterrecovery.temporal.internal.command.ManyCommand;
import io.clusterrecovery.temporal.internal.command.ServerOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.testing.TestWorkflowEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command at a server that wants TLS, a client certificate and an API key. */
class SecuredServerTest {
  private static final String KEY = "key-5e884898";
  private static final String ALL =
      "--tls-ca $/cert --tls-server-name temporal.test --tls-cert $/cert --tls-key $/key";

  @TempDir static Path folder;
  private static TestWorkflowEnvironment temporal;
  private static TlsGateway gateway;

  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final List<WorkflowClient> clients = new ArrayList<>();

  @BeforeAll
  static void startServer() throws Exception {
    makeCertificate();
    Files.writeString(folder.resolve("two-lines"), KEY + "\n" + KEY);
    temporal = TestWorkflowEnvironment.newInstance();
    RecoveryWorker.register(temporal.newWorker("recoveries"), new MemorySites());
    temporal.start();
    ManyRecoveries.start(
        temporal.getWorkflowClient(),
        "recoveries",
        "region",
        new RecoveryRequest(List.of("a"), 1, 0));
    gateway =
        new TlsGateway(
            temporal.getWorkflowServiceStubs().getRawChannel(),
            folder.resolve("cert"),
            folder.resolve("key"),
            KEY);
  }

  private static void makeCertificate() throws Exception {
    Path file = folder.resolve("store");
    List<String> keytool =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/keytool", "-keystore", file.toString()));
    keytool.addAll(
        List.of(
            "-genkeypair -keyalg EC -alias own -storepass unused -dname CN=test -ext san=dns:temporal.test"
                .split(" ")));
    assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), "unused".toCharArray());
    writePem("cert", "CERTIFICATE", store.getCertificate("own").getEncoded());
    writePem("key", "PRIVATE KEY", store.getKey("own", "unused".toCharArray()).getEncoded());
  }

  private static void writePem(String name, String kind, byte[] content) throws IOException {
    Files.writeString(
        folder.resolve(name),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(kind, Base64.getMimeEncoder().encodeToString(content)));
  }

  @AfterEach
  void disconnect() {
    clients.forEach(client -> client.getWorkflowServiceStubs().shutdownNow());
    gateway.acceptOnly(KEY);
  }

  @AfterAll
  static void endServer() {
    gateway.close();
    temporal.close();
  }

  @Test
  void status_withCertificateAndApiKey_answers() {
    assertThat(status(ALL, KEY)).as("%s", screen).isZero();
    assertThat(screen.toString(UTF_8)).startsWith("a: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "''; ''; 5; add --tls",
        "''; " + KEY + "; 5; --tls-ca",
        "--tls-ca $/cert --tls-cert $/cert --tls-key $/key; " + KEY + "; 5; --tls-server-name",
        "--tls-ca $/cert --tls-server-name temporal.test; " + KEY + "; 5; --tls-cert",
        ALL + "; " + KEY + "-old; 5; TEMPORAL_API_KEY",
        ALL + " --api-key-file $/two-lines; ''; 2; on one line",
        ALL + " --api-key-file " + KEY + "; ''; 2; no such file",
        "--api-key=" + KEY + "; ''; 2; unknown option --api-key",
        "--tls-cert $/cert; ''; 2; together",
        "--tls-cert $/cert --tls-key $/cert; ''; 2; PKCS #8",
        "--tls-ca $/key; ''; 2; no certificate"
      })
  void status_withAWrongPart_namesTheOptionAndNeverTheKey(
      String options, String key, int status, String advice) {
    assertThat(status(options, key)).as("%s", screen).isEqualTo(status);
    assertThat(screen.toString(UTF_8).replaceAll("\\s+", " ")).contains(advice).doesNotContain(KEY);
  }

  @Test
  void connect_keyInTheFileIsReplaced_usesTheNewKey() throws IOException {
    Path file = Files.writeString(folder.resolve("api-key"), KEY + "\n");
    ServerOptions options =
        new ServerOptions(
            Arguments.parse(line(ALL + " --api-key-file $/api-key"), Set.of()), Map.of());
    ManyRecoveries many = ManyRecoveries.of(connect(options), "region");

    Files.writeString(file, "second-key");
    gateway.acceptOnly("second-key");

    assertThat(many.status()).hasSize(1);
    assertThat(options + " " + clients.get(0).getWorkflowServiceStubs().getOptions())
        .doesNotContain(KEY, "second-key");
  }

  private int status(String options, String key) {
    return ManyCommand.run(
        line("region status " + options),
        Map.of("TEMPORAL_API_KEY", key),
        this::connect,
        new PrintStream(screen, true, UTF_8));
  }

  private WorkflowClient connect(ServerOptions options) {
    WorkflowClient client = options.connect();
    clients.add(client);
    return client;
  }

  private static List<String> line(String options) {
    String server =
        "--server %s --namespace %s ".formatted(gateway.address(), temporal.getNamespace());
    return Stream.of((server + options).split(" "))
        .map(word -> word.replace("$", folder.toString()))
        .toList();
  }
}
