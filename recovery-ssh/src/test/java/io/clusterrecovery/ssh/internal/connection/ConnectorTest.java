package io.clusterrecovery.ssh.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.KeyPair;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.SshHostBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conclusions about a host from a failed connection. */
class ConnectorTest {
  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource({
    "'', SILENT, cannot be reached",
    "ProxyCommand sh -c 'echo expired >&2; exit 255', NOT_ASKED, expired",
    "ProxyJump localhost:PORT, NOT_ASKED, its jump host"
  })
  void connect_nothingListens_isSilentOnlyIfTheHostWasDialled(
      String line, Reach reach, String found) throws Exception {
    try (Socket unused = new Socket()) {
      unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

      FailedObservation look = fail(host(unused.getLocalPort(), line));

      assertThat(look.reach()).isEqualTo(reach);
      assertThat(look.why().found()).contains(found);
    }
  }

  @Test
  void connect_keyIsMissing_hasNotAsked() throws Exception {
    assertThat(fail(host(1, "ProxyCommand false").identity(dir.resolve("none"))).reach())
        .isEqualTo(Reach.NOT_ASKED);
  }

  @Test
  void connect_serverGreetsAndStalls_hasAnsweredAndGetsTheWholeLimit() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      SshHostBuilder host =
          host(server.getLocalPort(), "")
              .answerLimit(Duration.ofMillis(200))
              .connectLimit(Duration.ofSeconds(1));
      CompletableFuture<FailedObservation> look = Concurrently.start(() -> fail(host));
      server.setSoTimeout(30_000);
      try (Socket client = server.accept()) {
        client.getOutputStream().write("SSH-2.0-slow\r\n".getBytes(StandardCharsets.US_ASCII));

        assertThat(look.get().reach()).isEqualTo(Reach.ANSWERED);
        assertThat(look.get().why().found()).contains("within 1.0 s", "the login has not ended");
      }
    }
  }

  private static FailedObservation fail(SshHostBuilder builder) {
    try (SshHost host = builder.build()) {
      return FailedObservation.of(catchThrowableOfType(RefusedException.class, host::connect));
    }
  }

  private SshHostBuilder host(int port, String line) throws Exception {
    Path key = dir.resolve("key");
    KeyPair.genKeyPair(new JSch(), KeyPair.ECDSA, 256).writePrivateKey(key.toString());
    String config =
        String.join(
            "\n",
            line.replace("PORT", "" + port),
            "Port " + port,
            "IdentityFile " + key,
            "IdentityAgent none",
            "UserKnownHostsFile none",
            "GlobalKnownHostsFile none");
    return SshHost.fromConfig("127.0.0.1", Files.writeString(dir.resolve("config"), config));
  }
}
