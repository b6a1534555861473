package io.clusterrecovery.ssh.internal.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.Keygen;
import io.clusterrecovery.ssh.OneHost;
import io.clusterrecovery.ssh.SshAgent;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import io.clusterrecovery.ssh.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logging in to a server that knows no key of a user, but an authority for certificates. */
@ExtendWith(OneHost.class)
class UserCertificateIT {
  private static final int PORT = 2311;

  @TempDir Path dir;
  private final OneHost.Target target;
  private String hostKey = "";
  private Path authority = Path.of("");
  private Sshd sshd;

  UserCertificateIT(OneHost.Target target) {
    this.target = target;
  }

  @BeforeEach
  void startServer() {
    authority = dir.resolve("authority");
    String line = Keygen.newKey(authority, "-t", "ed25519", "-N", "");
    target.inside("mkdir -p /tmp/sshd; echo '" + line + "' >/tmp/sshd/authority.pub");
    hostKey = Sshd.newKey(target, "ed25519");
    sshd =
        Sshd.start(
            target,
            PORT,
            List.of(hostKey),
            "AuthorizedKeysFile none",
            "TrustedUserCAKeys /tmp/sshd/authority.pub");
  }

  @AfterEach
  void stopServer() {
    sshd.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
  void run_certificateBesideTheKeyOrInTheAgent_logsIn(String type) {
    Path key = newKey("key", type);
    sign(key, "+1h");
    Sshd.assertTrusted(builder().identity(key));
    try (SshAgent agent = SshAgent.start(dir)) {
      agent.add(key);
      Sshd.assertTrusted(builder().agent(agent.socket()));
    }
  }

  @Test
  void run_certificateFileOfAConfigurationAndKeyInTheAgent_logsInAsSshDoes() throws IOException {
    Path key = newKey("key", "ecdsa");
    Path certificate = Files.move(sign(key, "+1h"), dir.resolve("from-vault.pub"));
    try (SshAgent agent = SshAgent.start(dir)) {
      agent.add(key);
      Files.delete(key);
      Path config = sshd.config(dir, hostKey, agent, "CertificateFile " + certificate);
      Sshd.assertTrusted(SshHost.fromConfig("host", config));
      String ssh = Keygen.run(Map.of(), "ssh", "-F", config.toString(), "host", "echo through");
      assertThat(ssh.strip()).isEqualTo("through");
    }
  }

  @Test
  void run_certificateExpired_isRefusedAndSaysUntilWhenItWasValid() {
    Path key = newKey("key", "ed25519");
    sign(key, "20200101000000Z:20200102000000Z");
    RefusedException refused = sshd.refused(builder().identity(key));
    assertThat(refused.code()).isEqualTo(Code.HOST_ACCESS_DENIED);
    assertThat(refused.found()).contains("a certificate that is valid until 2020-01-02T00:00:00Z");
  }

  private SshHostBuilder builder() {
    return target.builder().port(PORT).hostKey(Sshd.fingerprint(target, hostKey));
  }

  private Path newKey(String name, String type) {
    Path file = dir.resolve(name);
    Keygen.newKey(file, "-t", type, "-N", "");
    return file;
  }

  /** {@return the certificate for a key} */
  private Path sign(Path key, String validity) {
    Keygen.run(
        Map.of(),
        "ssh-keygen",
        "-q",
        "-s",
        authority.toString(),
        "-I",
        "test",
        "-n",
        "core",
        "-V",
        validity,
        key + ".pub");
    return key.resolveSibling(key.getFileName() + "-cert.pub");
  }
}
