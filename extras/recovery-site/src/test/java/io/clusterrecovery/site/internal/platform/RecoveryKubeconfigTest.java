package io.clusterrecovery.site.internal.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.site.internal.cluster.ApiLogin;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kubeconfig's certificate lasts seven days. */
class RecoveryKubeconfigTest {
  private final FakeHost host = FakeHost.named("master-0");
  private final RecoveryKubeconfig kubeconfig =
      new RecoveryKubeconfig(host, "/kubeconfig", "/resources/");

  @BeforeEach
  void writeFiles() {
    KeyAndCertificate admin =
        CertificateAuthority.create("ca").issue("system:admin", List.of(), List.of());
    host.file("/token", "secret\n")
        .file(
            "/kubeconfig",
            """
            clusters: [{name: c, cluster: {server: 'https://localhost:6443'}}]
            contexts: [{name: c, context: {cluster: c, user: u}}]
            current-context: c
            users:
            - name: u
              user:
                client-certificate-data: %s
                client-key-data: %s
            """
                .formatted(base64(admin.certificate()), base64(admin.key()))
                .replace("\n", "\r\n"));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "167, true", "200, true"})
  void chooseLogin_certificateEnds_takesTheTokenAndWarns(int hours, boolean token) {
    host.on("localhost-recovery-client-token").prints("token=/token\n");

    ApiLogin login = kubeconfig.chooseLogin(Instant.now().plus(Duration.ofHours(hours)));

    assertThat(login.check().plan().warnings()).hasSize(token ? 1 : 0);
    assertThat(login.access().client().getKeyManagers() == null).isEqualTo(token);
  }

  @Test
  void chooseLogin_expiredWithoutAToken_isRefused() {
    host.on("localhost-recovery-client-token").prints("");

    assertThatThrownBy(() -> kubeconfig.chooseLogin(Instant.now().plus(Duration.ofDays(8))))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.CERTIFICATE_EXPIRED));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
