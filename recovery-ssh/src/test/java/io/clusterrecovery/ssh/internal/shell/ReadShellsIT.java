package io.clusterrecovery.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.ssh.Eventually;
import io.clusterrecovery.ssh.OneHost;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import io.clusterrecovery.ssh.Sshd;
import io.clusterrecovery.ssh.internal.Warnings;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads share a root shell, with JSch and with the system's ssh. */
@ExtendWith(OneHost.class)
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ReadShellsIT {
  private static final int PORT = 2332;

  /** sshd starts each session as a process session of its own. */
  private static final String SESSION = "cut -d' ' -f6 /proc/$$/stat";

  private final boolean system;
  private final OneHost.Target target;

  ReadShellsIT(boolean system, OneHost.Target target) {
    this.system = system;
    this.target = target;
  }

  @Test
  void run_reads_shareASessionAndNothingElse() {
    try (SshHost host = open(22)) {
      String session = read(host, SESSION).text();
      for (String script :
          List.of(
              "printf '5%%'; printf ä >&2; exit 255",
              "kill $$",
              "cat; seq 300000",
              "(sleep 0.3; echo late) &",
              "cd /; umask 077",
              "pwd; umask; ls /proc/$$/fd",
              "no-such-program")) {
        assertThat(read(host, script))
            .usingRecursiveComparison()
            .ignoringFields("took")
            .isEqualTo(host.run(root(script)));
      }
      assertThat(read(host, SESSION).text())
          .isEqualTo(session)
          .isNotEqualTo(host.run(root(SESSION)).text());
    }
    Eventually.holds(
        "the shell has ended",
        () -> !target.host().run("pgrep", "-xf", "sh -s cluster-recovery-reads .*").ok());
  }

  @ParameterizedTest
  @CsvSource({"0, true", "200000, true", "300000, false"})
  void run_withInput_getsEachByteAndSharesTheSessionUnlessItIsLong(int length, boolean shared) {
    byte[] input = new byte[length];
    new Random(1).nextBytes(input);
    try (SshHost host = open(22)) {
      String session = read(host, SESSION).text();

      List<String> lines =
          ReadOnlyWork.run(
                  () -> host.run(root(SESSION + "; base64 -w0; echo .").stdin(Secret.of(input))))
              .out()
              .lines()
              .toList();

      assertThat(lines.get(0).equals(session)).isEqualTo(shared);
      assertThat(lines.get(1)).isEqualTo(Base64.getEncoder().encodeToString(input) + ".");
    }
  }

  @Test
  void run_shellIsIdle_keepsNoDirectoryBusy() {
    try (SshHost host = build(target.user("roamer", "/bin/sh", "NOPASSWD: ALL"))) {
      String home = read(host, "pwd").text();

      assertThat(home).endsWith("/roamer");
      assertThat(target.host().script("readlink /proc/[0-9]*/cwd; true").orThrow())
          .contains("/")
          .doesNotContain(home);
    }
  }

  @Test
  void run_readHangsOrConnectionBreaks_theNextReadWorks() {
    try (SshHost host = open(22)) {
      read(host, "true");
      assertThatThrownBy(() ->
              ReadOnlyWork.run(() -> host.run(root("sleep 4712").limit(Duration.ofSeconds(1)))))
          .isInstanceOf(TimedOutException.class);
      assertThat(read(host, "echo next").out()).isEqualTo("next\n");
      Eventually.holds(
          "the read has ended", () -> !target.host().run("pgrep", "-xf", "sleep 4712").ok());
      target.cutConnections();
      assertThat(read(host, "echo back").out()).isEqualTo("back\n");
    }
  }

  @Test
  void run_oneSessionOnly_readsAndChangesTakeTurns() {
    try (Sshd sshd =
            Sshd.start(target, PORT, List.of("/etc/ssh/ssh_host_ed25519_key"), "MaxSessions 1");
        SshHost host = open(PORT)) {
      List<Integer> all = IntStream.range(0, 12).boxed().toList();
      assertThat(
              Concurrently.map(
                  all,
                  i ->
                      (i % 3 == 0 ? host.run(root("exit " + i)) : read(host, "exit " + i))
                          .exitStatus()))
          .as(sshd.name())
          .isEqualTo(all);
    }
  }

  @Test
  void run_sudoRefuses_quotesIt() {
    try (SshHost host = build(target.user("reader", "/bin/sh", "ALL"))) {
      assertThatThrownBy(() -> read(host, "true"))
          .isInstanceOf(RefusedException.class)
          .hasMessageContaining("a password is required");
    }
  }

  @Test
  void run_slowStart_isNamed() {
    try (SshHost host = build(target.user("slow", "/bin/sh", "NOPASSWD: ALL"))) {
      target.inside(
          "echo 'session optional pam_exec.so type=open_session /bin/sleep 5' >>/etc/pam.d/sudo");
      read(host, "true");
    } finally {
      target.inside("sed -i /pam_exec/d /etc/pam.d/sudo");
    }
    assertThat(Warnings.given()).anyMatch(text -> text.contains("time sudo true"));
  }

  private SshHost open(int port) {
    return build(target.withKeys().port(port));
  }

  private SshHost build(SshHostBuilder host) {
    return (system ? host.systemSsh() : host).build();
  }

  private static CommandResult read(SshHost host, String script) {
    return ReadOnlyWork.run(() -> host.run(root(script)));
  }

  private static Command root(String script) {
    return Command.of("sh", "-c", script).asRoot();
  }
}
