package io.clusterrecovery.ssh.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.KeyPair;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GreetingTest {
  private static final String PRINT = "SHA256:UEpLJHLnCp5RZnVCOpl6cs8g9pNYucMSVssTdIXBTPs";

  @TempDir Path dir;

  @Test
  void heard_linesBeforeTheVersion_areNoRefusal() {
    Greeting greeting = new Greeting();
    hear(greeting, "Welcome\r\nSS");
    assertThat(greeting.isDone()).isFalse();
    hear(greeting, "H-2.0-OpenSSH_9.8\r\n");
    greeting.heard(new byte[0], 0, -1);
    assertThat(greeting.isDone()).isTrue();
    assertThat(greeting.isRefusal()).isFalse();
  }

  /** sshd's messages to a client that it penalises, or while too many others log in. */
  @ParameterizedTest
  @CsvSource({
    "Not allowed at this time, (Not allowed at this time), HOST_ACCESS_DENIED",
    "Exceeded MaxStartups, (Exceeded MaxStartups), HOST_ACCESS_DENIED",
    "'', closes the connection at once., HOST_UNREACHABLE",
  })
  void run_serverTurnsTheClientAway_saysWhyAndToWait(String said, String found, Code code)
      throws Exception {
    Path key = dir.resolve("key");
    KeyPair.genKeyPair(new JSch(), KeyPair.ECDSA, 256).writePrivateKey(key.toString());
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SshHost host =
            SshHost.at("127.0.0.1")
                .port(server.getLocalPort())
                .user("core")
                .identity(key)
                .hostKey(PRINT)
                .reconnectLimit(Duration.ZERO)
                .build()) {
      DaemonThreads.start("turns-away", () -> turnAway(server, said));
      RefusedException refused =
          Assertions.catchThrowableOfType(
              RefusedException.class, () -> host.run(Command.of("true")));
      assertThat(refused.code()).isEqualTo(code);
      assertThat(ConnectionFailures.is(refused)).as("worth another try").isTrue();
      assertThat(refused.found()).contains("its SSH server closes the connection").contains(found);
      assertThat(refused.next()).startsWith("Wait a minute").contains("PerSourcePenalties");
    }
  }

  private static void hear(Greeting greeting, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    greeting.heard(bytes, 0, bytes.length);
  }

  private static void turnAway(ServerSocket server, String said) {
    try (Socket client = server.accept()) {
      client.getOutputStream().write((said + "\r\n").getBytes(StandardCharsets.US_ASCII));
      client.shutdownOutput();
      client.getInputStream().readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
