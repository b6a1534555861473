package io.clusterrecovery.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.ssh.internal.Warnings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers and configurations of companies, with the system's ssh and with JSch. */
// Takes about 50 s: each test starts a server of its own.
@ExtendWith(OneHost.class)
@Tag("long")
class HardenedHostIT {
  private static final int PORT = 2331;
  private static final String SECOND_FACTOR =
      "AuthenticationMethods publickey,keyboard-interactive";

  @TempDir Path dir;
  private final OneHost.Target target;
  private final String key;

  @SuppressWarnings("NullAway.Init") // each test calls serve
  private Sshd sshd;

  HardenedHostIT(OneHost.Target target) {
    this.target = target;
    this.key = Sshd.newKey(target, "ed25519");
  }

  @AfterEach
  void nothingIsLeft() {
    sshd.close();
    target.inside("sed -i /second-factor/d /etc/pam.d/sshd; rm -f /tmp/second-factor");
    Eventually.holds(
        "no ssh runs",
        () ->
            ProcessHandle.current()
                .descendants()
                .noneMatch(
                    child -> child.info().commandLine().orElse("").contains("recover-ssh-")));
  }

  @Test
  void run_secondFactor_isRefusedByJschAndAskedOnceBySsh() throws IOException {
    serve(SECOND_FACTOR, "MaxSessions 2", "DisableForwarding yes");
    assertThat(sshd.refused(host()))
        .hasMessageContainingAll("keyboard-interactive", "systemSsh()")
        .hasMessageNotContaining("authorized_keys");

    try (SshHost one = host().systemSsh().withoutForwarding().build();
        SshHost other = host().user("core").systemSsh().withoutForwarding().build()) {
      // Idle shells for reads hold both sessions now.
      ReadOnlyWork.run(() ->
          Concurrently.map(List.of(one, other), host -> host.run(Command.of("true").asRoot())));
      assertThat(
              Concurrently.map(
                  List.of(one, other, one, other, one, other),
                  host -> greeting(host) + host.run(Command.of("id", "-un").asRoot()).text()))
          .containsOnly("SSH-root");
    }
    assertThat(secondFactors()).isOne();
  }

  @Test
  void run_secondFactorOnTheJumpHost_isAskedOnceForAllHostsBehindIt() throws IOException {
    serve(SECOND_FACTOR);
    host(
        "Host off",
        "Port 1",
        "Host on",
        "Port 22",
        "Host on off",
        "ProxyJump m0",
        "UserKnownHostsFile " + target.lab().knownHosts());
    try (SshHost on = named("on").systemSsh().build();
        SshHost off = named("off").systemSsh().build()) {
      assertThat(FailedObservation.of(sshd.refused(off)).reach()).isEqualTo(Reach.SILENT);
      assertThat(greeting(on)).isEqualTo("SSH-");
    }
    assertThat(secondFactors()).isOne();
  }

  @Test
  void run_wayFails_isSilentOnlyIfTheHostWasAsked() throws IOException {
    serve("DisableForwarding yes");
    assertThat(reach(host("Port 1"))).isEqualTo(Reach.SILENT);
    assertThat(reach(host("ProxyCommand ssh -F /dev/null -p 1 %h nc elsewhere 22")))
        .isEqualTo(Reach.NOT_ASKED);
    assertThat(reach(host("Host m0", "ProxyJump gate"))).isEqualTo(Reach.NOT_ASKED);
    assertThat(reach(host("Host m0", "ProxyJump gate:1"))).isEqualTo(Reach.NOT_ASKED);
    assertThat(sshd.refused(host("ProxyCommand sh -c 'echo Token has expired >&2'").systemSsh()))
        .hasMessageContaining("Token has expired");
  }

  @Test
  void run_unknownKey_isRefusedWhateverTheConfigurationSays() throws IOException {
    serve();
    String empty = "UserKnownHostsFile " + dir.resolve("empty");
    assertThat(sshd.refused(host("StrictHostKeyChecking no", empty).systemSsh()).code())
        .isEqualTo(Code.HOST_KEY_UNKNOWN);
    assertThat(
            sshd.refused(
                host("StrictHostKeyChecking no", "Host gate", empty, "Host m0", "ProxyJump gate")
                    .systemSsh()))
        .hasMessageContainingAll("jump host", "host key is not known");
    assertThat(dir.resolve("empty")).doesNotExist();
  }

  @Test
  void run_revokedKey_isRefusedByBothClients() throws IOException {
    serve();
    Path list =
        Files.writeString(
            dir.resolve("revoked"), "# stolen\n" + Sshd.publicKey(target, key) + "\n");
    Path krl = dir.resolve("krl");
    Keygen.run(Map.of(), "ssh-keygen", "-k", "-f", krl.toString(), list.toString());

    assertThat(sshd.refused(host("RevokedHostKeys " + list)).code())
        .isEqualTo(Code.HOST_KEY_REVOKED);
    assertThat(sshd.refused(host("RevokedHostKeys " + krl))).hasMessageContaining("systemSsh()");
    assertThat(sshd.refused(host("RevokedHostKeys " + krl).systemSsh()).code())
        .isEqualTo(Code.HOST_KEY_REVOKED);
    assertThat(sshd.refused(host("RevokedHostKeys " + dir.resolve("none"))).code())
        .isEqualTo(Code.FILE_UNREADABLE);
    Sshd.assertTrusted(host("RevokedHostKeys " + Files.writeString(list, "")));
  }

  @Test
  void run_keywordThatJschLacks_isNamedAndWorksWithSsh() throws IOException {
    serve();
    String[] central = {
      "UserKnownHostsFile /dev/null", "KnownHostsCommand /bin/cat \"%s\"".formatted(knownHosts())
    };
    assertThat(sshd.refused(host(central)))
        .hasMessageContainingAll("KnownHostsCommand", "systemSsh()");
    Sshd.assertTrusted(host(central).systemSsh());
    Sshd.assertTrusted(host("Match exec \"true %C\"").systemSsh());

    Set<String> before = Warnings.given();
    Sshd.assertTrusted(
        host(
            "Ciphers aes128-gcm@openssh.com,aes256-ctr",
            "MACs -*sha1*",
            "GSSAPIAuthentication yes",
            "ServerAliveInterval 30",
            "CanonicalizeHostname no"));
    assertThat(Warnings.given()).isEqualTo(before);
    Sshd.assertTrusted(host("Ciphers aes256-ctr", "KexAlgorithms -curve*"));
    assertThat(Warnings.given()).anyMatch(text -> text.contains("Ciphers, KexAlgorithms"));
  }

  @Test
  void run_configurationForInteractiveUse_worksWithSsh() throws IOException {
    serve("AcceptEnv TICKET");
    try (SshHost host =
        host(
                "RequestTTY force",
                "RemoteCommand tmux",
                "ControlMaster auto",
                "ControlPersist yes",
                "ControlPath " + dir.resolve("s"),
                "LogLevel QUIET",
                "ForkAfterAuthentication yes",
                "SetEnv \"TICKET=a b\"")
            .knownHosts(knownHosts())
            .systemSsh()
            .build()) {
      CommandResult result =
          host.run(Command.of("sh", "-c", "echo $TICKET; printf 5%% >&2; exit 255"));
      assertThat(List.of(result.exitStatus(), result.out(), result.err()))
          .isEqualTo(List.of(255, "a b\n", "5%"));
    }
    assertThat(dir.resolve("s")).doesNotExist();
  }

  @Test
  void run_connectionBreaks_isLostAndTheNextCommandConnectsAgain() throws IOException {
    serve();
    try (SshHost host = host().systemSsh().build()) {
      Command cut = Command.of("sh", "-c", "kill -KILL $(ps -o ppid= $PPID)");
      assertThat(catchThrowableOfType(StepFailedException.class, () -> host.run(cut)).code())
          .isEqualTo(Code.CONNECTION_LOST);
      assertThat(host.run(Command.of("echo", "back")).text()).isEqualTo("back");
    }
  }

  @ParameterizedTest
  @CsvSource({"false,no,SILENT", "false,yes,NOT_ASKED", "true,no,SILENT", "true,yes,NOT_ASKED"})
  void tunnel_refused_tellsAClosedPortFromAProhibition(boolean shared, String disabled, Reach reach)
      throws IOException {
    serve(SECOND_FACTOR, "DisableForwarding " + disabled);
    SshHostBuilder builder = host("ControlPath " + dir.resolve("s"));
    if (shared) {
      ssh("-M", "-f", "-N");
    }
    try (SshHost host = builder.systemSsh().build();
        Tunnel tunnel = host.tunnel("127.0.0.1", 1)) {
      assertThatThrownBy(() -> greeting(tunnel)).isInstanceOf(UncheckedIOException.class);
      assertThat(tunnel.lastFailure().orElseThrow().code()).isEqualTo(Code.TUNNEL_REFUSED);
      assertThat(FailedObservation.of(tunnel.lastFailure().orElseThrow()).reach()).isEqualTo(reach);
    }
    assertThat(secondFactors()).isOne();
    if (shared) {
      ssh("-O", "exit");
    }
  }

  @Test
  void tunnel_noForwardingAndOneSession_worksWithBothClients() throws IOException {
    serve("DisableForwarding yes", "MaxSessions 1");
    for (SshHostBuilder builder : List.of(host(), host().systemSsh())) {
      try (SshHost host = builder.withoutForwarding().build()) {
        assertThat(greeting(host) + host.run(Command.of("id", "-un")).text()).isEqualTo("SSH-core");
      }
    }
  }

  @Test
  void run_theOnlySessionCarriesTheTunnels_namesMaxSessions() throws IOException {
    serve(SECOND_FACTOR, "MaxSessions 1");
    try (SshHost host =
        host().systemSsh().withoutForwarding().connectLimit(Duration.ofSeconds(4)).build()) {
      assertThat(greeting(host)).isEqualTo("SSH-");
      assertThat(sshd.refused(host)).hasMessageContaining("raise MaxSessions on the host");
    }
  }

  @Test
  void run_secondFactorComesTooLate_callsTheHostOn() throws IOException {
    serve(SECOND_FACTOR, "LoginGraceTime 3");
    target.inside("sed -i 's|/bin/echo approved|/bin/sleep 6|' /etc/pam.d/sshd");
    assertThat(reach(host())).isEqualTo(Reach.ANSWERED);
  }

  /** A second factor asks nothing here, like a push to a phone. */
  private void serve(String... options) throws IOException {
    target.inside(
        "sed -i '1i auth sufficient pam_exec.so log=/tmp/second-factor /bin/echo approved' /etc/pam.d/sshd");
    sshd = Sshd.start(target, PORT, List.of(key), options);
    Files.writeString(knownHosts(), sshd.name() + " " + Sshd.publicKey(target, key) + "\n");
  }

  private int secondFactors() {
    return Integer.parseInt(target.inside("grep -c approved /tmp/second-factor"));
  }

  private Path knownHosts() {
    return dir.resolve("known hosts");
  }

  private SshHostBuilder host(String... lines) throws IOException {
    Files.writeString(
        dir.resolve("config"),
        "%s\nHost *\nHostName %s\nPort %s\nUser core\nIdentityFile %s\nUserKnownHostsFile \"%s\"\n"
            .formatted(
                String.join("\n", lines),
                target.host().address(),
                PORT,
                target.lab().sshKey(),
                knownHosts()));
    return named("m0");
  }

  private SshHostBuilder named(String name) {
    return SshHost.fromConfig(name, dir.resolve("config"));
  }

  private void ssh(String... options) {
    Keygen.run(
        Map.of(),
        Stream.concat(
                Stream.of(
                    "sh",
                    "-c",
                    "ssh -F \"$0\" \"$@\" m0 >/dev/null 2>&1",
                    dir.resolve("config").toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private Reach reach(SshHostBuilder host) {
    return FailedObservation.of(sshd.refused(host.systemSsh())).reach();
  }

  private static String greeting(SshHost host) {
    try (Tunnel tunnel = host.tunnel("127.0.0.1", 22)) {
      return greeting(tunnel);
    }
  }

  private static String greeting(Tunnel tunnel) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), tunnel.localPort())) {
      socket.setSoTimeout(30_000);
      return new String(socket.getInputStream().readNBytes(4), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
