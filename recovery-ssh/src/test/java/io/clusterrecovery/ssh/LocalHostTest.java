package io.clusterrecovery.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The calls that need no root and change nothing; the contract is tried inside a lab host. */
class LocalHostTest {
  private final LocalHost host = LocalHost.create();

  @AfterEach
  void close() {
    host.close();
  }

  @Test
  void run_asThisUser_isHereInTheHome() {
    assertThat(host.run(Command.of("id", "-un")).text()).isEqualTo(System.getProperty("user.name"));
    assertThat(host.run(Command.of("pwd", "-P")).text())
        .isEqualTo(host.run(Command.of("sh", "-c", "cd ~ && pwd -P")).text());
    assertThat(host.toString()).contains("on this machine");
  }

  @Test
  void tunnel_nobodyListens_isAResetAndSaysWhy() throws IOException {
    try (Tunnel tunnel = host.tunnel("127.0.0.1", 1);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), tunnel.localPort())) {
      assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
      assertThat(tunnel.lastFailure()).map(RecoveryException::code).hasValue(Code.TUNNEL_REFUSED);
    }
  }

  @Test
  void tunnel_otherSideBreaks_isAResetAndToldOf() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Tunnel tunnel = host.tunnel("127.0.0.1", server.getLocalPort());
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), tunnel.localPort())) {
      QuietClose.reset(server.accept());
      assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
      Eventually.holds("the failure is told", () -> tunnel.lastFailure().isPresent());
      assertThat(tunnel.lastFailure()).map(RecoveryException::code).hasValue(Code.CONNECTION_LOST);
    }
  }

  @Test
  void run_neverReadsItsInput_isLetGoAtTheLimit() {
    Secret much = Secret.of(new byte[1 << 20]);
    Command deaf = Command.of("sleep", "60").stdin(much);
    assertThatThrownBy(() -> host.run(deaf.limit(Duration.ofMillis(100))))
        .hasMessageContaining("sleep 60");
    assertThat(host.run(Command.of("sleep", "0.1").stdin(much)).succeeded()).isTrue();
  }

  @Test
  void builder_secondValue_isRefusedByName() {
    LocalHost.Builder builder = LocalHost.builder().clock(Clock.system());
    assertThatThrownBy(() -> builder.clock(Clock.system()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("clock");
    Secret password = Secret.of("hidden");
    LocalHost.Builder other = LocalHost.builder().sudoPassword(password);
    assertThatThrownBy(() -> other.sudoPassword(password))
        .hasMessageContaining("sudoPassword")
        .hasMessageNotContaining("hidden");
  }

  @Test
  void run_moreOutputThanIsKept_isNotTakenForWhole() {
    CommandResult most = host.run(Command.of("head", "-c", "4194304", "/dev/zero"));
    CommandResult more = host.run(Command.of("head", "-c", "4194305", "/dev/zero"));

    assertThat(most.wholeOut()).hasSize(4 << 20);
    assertThatThrownBy(more::wholeOut).hasMessageContaining("FILE_TOO_LARGE");
  }

  @Test
  void run_hangsInAQuickLook_endsTheHostsOtherCommandsUntilTheLookEnds() {
    QuickObservation.run(
        Duration.ofMillis(200),
        () -> {
          assertThatThrownBy(() -> host.run(Command.of("sleep", "60")))
              .isInstanceOf(TimedOutException.class);
          return assertThatThrownBy(() -> host.run(Command.of("true")))
              .hasMessageContaining("sleep");
        });

    assertThat(host.run(Command.of("true")).succeeded()).isTrue();
  }
}
