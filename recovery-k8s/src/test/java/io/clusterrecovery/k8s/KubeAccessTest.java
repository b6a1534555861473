package io.clusterrecovery.k8s;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.testkit.FakeHost;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeAccessTest {
  private static final String TWO =
      """
      current-context: a
      contexts:
      - name: a
        context: {cluster: one, user: me}
      - name: b
        context: {cluster: two, user: me}
      - name: broken
        context: {cluster: three, user: me}
      clusters:
      - name: one
        cluster: {server: "https://one:6443"}
      - name: two
        cluster: {server: "https://two:6443"}
      users:
      - name: me
        user: {token: very-secret}
      """;

  @TempDir Path home;
  private Path usual;

  @BeforeEach
  void write() throws IOException {
    usual = Files.createDirectories(home.resolve(".kube")).resolve("config");
    Files.writeString(usual, TWO);
  }

  @Test
  void client_contextByName_isOfThat() {
    KubeAccess access = standard("").context("b");
    assertThat(access.client().getBasePath()).isEqualTo("https://two:6443");
    assertThat(access).hasToString("context b of " + usual);
  }

  @Test
  void client_severalFiles_areJoinedAndTheFirstCounts() throws IOException {
    Path first = home.resolve("first");
    Files.writeString(
        first,
        """
        current-context: b
        clusters:
        - name: two
          cluster: {server: "https://first:6443"}
        """);
    String joined = home.resolve("not-there") + File.pathSeparator + first;
    KubeAccess access = standard(joined + File.pathSeparator + usual);
    assertThat(access.client().getBasePath()).isEqualTo("https://first:6443");
    assertThat(access.context("a").client().getBasePath()).isEqualTo("https://one:6443");
  }

  @Test
  void client_fileAsWindowsWritesIt_isReadAsTheCleanOne() throws IOException {
    String lines = TWO.replace("\n", "  \r\n");
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      Files.write(usual, ("\ufeff" + lines).getBytes(charset));

      assertThat(standard("").client().getBasePath())
          .as("%s", charset)
          .isEqualTo("https://one:6443");
    }
  }

  /** The first message names the file's fault, the second one what to use instead. */
  @Test
  void client_onAHost_needsAFileThatHoldsEverything() {
    String flat = TWO.replace("\"https://one:6443\"", "\"https://one:6443\", tls-server-name: api");
    FakeHost host =
        FakeHost.named("master-0")
            .file("/flat", flat)
            .file("/paths", TWO.replace("token: very-secret", "client-certificate: c.pem"));

    assertThat(KubeAccess.onHost(host, "/flat").client().getBasePath())
        .isEqualTo("https://one:6443");
    RefusedException refused = refused(KubeAccess.onHost(host, "/paths"));
    assertThat(refused)
        .hasMessageContaining("/paths on master-0 refers to other files on that host");
    assertThat(refused.next()).contains("kubectl config view --raw --flatten");
    assertThat(refused(KubeAccess.onHost(host, "/none")))
        .hasMessageContaining("No kubeconfig was found at /none on master-0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec: {apiVersion: client.authentication.k8s.io/v1, command: 'true'}",
        "auth-provider: {name: oidc, config: {}}"
      })
  void onHost_chosenUserHasAPlugin_isRefused(String login) {
    FakeHost host = FakeHost.named("master-0");
    host.file(
        "/config",
        """
        current-context: plugin
        clusters: [{name: c, cluster: {server: 'https://one:6443'}}]
        contexts: [{name: plugin, context: {cluster: c, user: p}}, {name: plain, context: {cluster: c, user: t}}]
        users: [{name: p, user: {%s}}, {name: t, user: {token: abc}}]
        """
            .formatted(login));

    assertThat(refused(KubeAccess.onHost(host, "/config")))
        .hasMessageContaining("runs no command on this machine");
    assertThat(KubeAccess.onHost(host, "/config").context("plain").client().getBasePath())
        .isEqualTo("https://one:6443");
  }

  @Test
  void client_noSuchContext_isRefusedWithThoseThereAre() {
    RefusedException refused = refused(standard("").context("prod"));
    assertThat(refused.code()).isEqualTo(Code.CONTEXT_UNKNOWN);
    assertThat(refused)
        .hasMessageContaining(
            "There is no context prod in "
                + usual
                + ". Contexts in this kubeconfig: a, b, broken.");
  }

  @Test
  void client_contextOfAClusterThatIsNotThere_isRefused() {
    assertThat(refused(standard("").context("broken")))
        .hasMessageContaining(
            "names the cluster 'three', which does not exist. Entries in this kubeconfig: one,"
                + " two.");
  }

  @Test
  void client_noCurrentContext_isRefusedRatherThanLocalhost() throws IOException {
    Files.writeString(usual, TWO.replace("current-context: a", ""));
    assertThat(refused(standard(""))).hasMessageContaining("No current context is set");
  }

  @Test
  void client_noFileAtAll_isRefusedWithWhereItWasLookedFor() throws IOException {
    Files.delete(usual);
    assertThat(refused(standard("")).code()).isEqualTo(Code.FILE_UNREADABLE);
    assertThat(refused(standard(""))).hasMessageContaining("No kubeconfig was found at " + usual);
    assertThat(refused(KubeAccess.kubeconfig(home.resolve("x"))))
        .hasMessageContaining("No kubeconfig was found at " + home.resolve("x"));
  }

  @Test
  void client_podWithoutServiceAccount_isRefused() throws IOException {
    Files.delete(usual);
    KubeAccess pod =
        KubeAccess.standard(
            Map.of("HOME", home.toString(), "KUBERNETES_SERVICE_HOST", "10.96.0.1"));
    assertThat(pod).hasToString("the pod's service account");
    assertThat(refused(pod).code()).isEqualTo(Code.FILE_UNREADABLE);
    assertThat(refused(KubeAccess.inCluster()))
        .hasMessageContaining("KUBERNETES_SERVICE_HOST is not set");
  }

  @Test
  void context_secondOrOfAPod_isAMistake() {
    assertThatIllegalStateException()
        .isThrownBy(() -> standard("").context("a").context("b"))
        .withMessage("context was already set to a");
    assertThatIllegalStateException().isThrownBy(() -> KubeAccess.inCluster().context("a"));
  }

  private KubeAccess standard(String kubeconfig) {
    return KubeAccess.standard(Map.of("HOME", home.toString(), "KUBECONFIG", kubeconfig));
  }

  private static RefusedException refused(KubeAccess access) {
    RefusedException refused = catchThrowableOfType(RefusedException.class, access::client);
    assertThat(refused).isNotNull();
    return refused;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "`# nothing` | it is empty",
        "very-secret | line 1 has no key such as 'clusters:'",
        "kind: Config~users:~  name: very-secret | line 3 must begin the list 'users' with '- '",
        "users:~- very-secret | line 2 needs the keys 'name' and 'user'",
        "users:~-~ | line 2 needs the keys 'name' and 'user'",
        "current-context: a~contexts:~- name: a~  context: very-secret | line 4 needs keys with values for 'context'",
        "kind: Config~current-context: [very-secret] | line 2 needs one text for 'current-context'",
        "a: b~token: 'very-secret~c: d | line 2 opens a quote",
        "a: b~users: [very-secret~ | line 2 opens a bracket",
        "users: [{token: very-secret | line 1 opens a bracket",
        "users:~- name: a~\tuser: {token: very-secret}~ | line 3 has a tab in place of blanks.",
        "token: abc~very-secret~c: d | line 2 lacks its ': '",
        "a: b~  token: very-secret | line 2 is indented wrongly",
        "a: \"C:\\Users\\very-secret\" | line 1 has a backslash",
        "a: b~---~c: very-secret | line 2 begins a second document",
        "a: b~token: *very-secret | line 2 is not valid YAML",
        "a: b~token: very-secret\u001b[0m | line 2 has the control character U+001B"
      })
  void client_damagedFile_namesPlaceAndCauseWithoutQuoting(String text, String fault)
      throws IOException {
    Files.writeString(usual, text.replace('~', '\n'));

    RefusedException refused = refused(standard(""));

    assertThat(refused.found()).contains(usual + " is not a kubeconfig", fault);
    assertThat(refused).hasMessageNotContaining("very-secret").hasNoCause();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "server: 'https://s:64x3' | token: t | the server of context a is not a valid URL",
        "server: 'https://s' | tokenFile: very-secret | tokenFile names no existing file",
        "server: 'https://s' | client-certificate-data: LS0tLS1FTkQgQ0VSVElGSUNBVEU=, client-key: very-secret | client-key names no existing file",
        "Server: s | token: t | the cluster of context a has no server",
        "server: 'https://s', certificate-authority: no.crt | token: t | no.crt cannot be read",
        "server: 'https://s', certificate-authority-data: DATA+OMITTED | token: t | certificate-authority-data has no whole CERTIFICATE",
        "server: 'https://s' | client-certificate-data: <cert>, client-key-data: a2V5 | client-certificate-data is not base64"
      })
  void client_unusableField_namesIt(String cluster, String user, String fault) throws IOException {
    Files.writeString(
        usual,
        """
        current-context: a
        contexts: [{name: a, context: {cluster: c, user: u}}]
        clusters: [{name: c, cluster: {%s}}]
        users: [{name: u, user: {%s}}]
        """
            .formatted(cluster, user));

    RefusedException refusal = refused(standard(""));
    assertThat(refusal.found()).contains(usual.toString(), fault);
    assertThat(Throwables.getStackTrace(refusal)).doesNotContain("very-secret");
  }

  @Test
  void client_windowsEncodingBesideAnEmptyFile_isRead() throws IOException {
    String server = standard("").client().getBasePath();
    Files.writeString(usual, "# café\n" + TWO, Charset.forName("windows-1252"));

    assertThat(
            standard(Files.createFile(home.resolve("empty")) + ":" + usual).client().getBasePath())
        .isEqualTo(server);
  }
}
