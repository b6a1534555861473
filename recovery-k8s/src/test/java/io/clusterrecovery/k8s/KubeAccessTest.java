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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void client_usualPlace_isOfTheCurrentContext() {
    assertThat(standard("").client().getBasePath()).isEqualTo("https://one:6443");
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
  void client_rubbish_isRefusedWithoutQuotingIt() throws IOException {
    Files.writeString(usual, "users: [{token: very-secret");
    assertThat(refused(standard("")))
        .hasMessageContaining(usual + " is not a kubeconfig")
        .hasStackTraceContaining("kubeconfig")
        .satisfies(e -> assertThat(e.getCause()).isNull())
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("very-secret"));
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

  @Test
  void client_tabInPlaceOfBlanks_namesTheLine() throws IOException {
    Files.writeString(usual, "users:\n- name: a\n\tuser: {token: very-secret}\n");

    assertThat(refused(standard("")).found()).endsWith("line 3 has a tab in place of blanks.");
  }
}
