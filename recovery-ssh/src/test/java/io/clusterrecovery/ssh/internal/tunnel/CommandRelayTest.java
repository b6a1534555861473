package io.clusterrecovery.ssh.internal.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.Eventually;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.QuietClose;
import io.clusterrecovery.ssh.internal.shell.LocalShell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class CommandRelayTest {
  private static final Failures FAILURES = new Failures("m0");
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  @TempDir Path home;
  private final List<AutoCloseable> open = new ArrayList<>();
  private CommandRelay relay;

  @BeforeEach
  void createRelay() {
    relay = relayAfter("echo Welcome; echo noise >&2; export TMOUT=0.001 LC_ALL=C.UTF-8");
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    Eventually.holds("no process of the relay is left", () -> processes().isEmpty());
  }

  @Test
  void serve_concurrentConnections_carriesEachWholeInOneSession() throws Exception {
    List<FutureTask<Boolean>> all = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Ends ends = connect();
      all.add(transfer(ends.server, ends.client, 5_000_000 + i));
      all.add(transfer(ends.client, ends.server, 70_000 + i));
    }

    for (FutureTask<Boolean> whole : all) {
      assertThat(whole.get()).isTrue();
    }
    assertThat(sessions()).hasSize(1);
  }

  @Test
  void serve_singleBytesThatShellsTreatSpecially_arriveAtOnce() throws IOException {
    Ends ends = connect();
    for (int b : new int[] {0, 1, '\n', ' ', '\\', '%', '@', 0x7f, 0xc3, 0xff}) {
      ends.server.getOutputStream().write(b);
      assertThat(ends.client.getInputStream().read()).isEqualTo(b);
    }
  }

  @Test
  void serve_clientEndsFirst_stillGetsTheAnswerAndItsProcessesEnd() throws IOException {
    Ends ends = connect();
    ends.client.getOutputStream().write(7);
    ends.client.shutdownOutput();
    ends.server.getOutputStream().write(ends.server.getInputStream().read());
    ends.server.close();

    assertThat(ends.client.getInputStream().readAllBytes()).containsExactly(7);
    Eventually.holds("only the main loop is left", () -> processes().size() == 1);
  }

  @Test
  void serve_nothingListens_isSilent() throws IOException {
    Socket bound = keep(new Socket());
    bound.bind(new InetSocketAddress(HERE, 0));
    Tunnel tunnel = tunnelTo(bound.getLocalPort());

    assertReset(dial(tunnel), tunnel, Code.TUNNEL_REFUSED, Reach.SILENT);
  }

  @Test
  void serve_serverResets_resetsTheClient() throws IOException {
    Ends ends = connect();
    QuietClose.reset(ends.server);

    assertReset(ends.client, ends.tunnel, Code.CONNECTION_LOST, Reach.NOT_ASKED);
  }

  @Test
  void serve_othersHangOrDoNotRead_isNotHeldUp() throws Exception {
    // Linux drops connection requests while the backlog is full.
    Tunnel hanging = tunnelTo(keep(new ServerSocket(0, 1, HERE)).getLocalPort());
    for (int i = 0; i < 4; i++) {
      dial(hanging).getOutputStream().write(new byte[100_000]);
    }
    Ends unread = connect();
    FutureTask<Boolean> flood = write(unread.server, new byte[40 << 20]);

    Ends ends = connect();
    assertThat(transfer(ends.server, ends.client, 20 << 20).get()).isTrue();
    assertThat(flood).isNotDone();
  }

  @Test
  void serve_relayIsKilled_resetsAndStartsAgain() throws IOException {
    Ends ends = connect();
    ProcessHandle.of(Long.parseLong(sessions().get(0))).orElseThrow().destroyForcibly();

    assertReset(ends.client, ends.tunnel, Code.CONNECTION_LOST, Reach.NOT_ASKED);
    connect();
    assertThat(sessions()).hasSize(2);
  }

  @Test
  void wayTo_programFails_isNotAskedAndSaysWhy() throws IOException {
    Files.writeString(home.resolve("flock"), "echo no locks >&2; exit 1")
        .toFile()
        .setExecutable(true);

    assertThatThrownBy(() -> relayAfter("PATH=$PWD:$PATH").wayTo("127.0.0.1", 1))
        .hasMessageContaining("no locks")
        .isInstanceOfSatisfying(
            RecoveryException.class,
            e -> assertThat(FailedObservation.of(e).reach()).isEqualTo(Reach.NOT_ASKED));
  }

  @Test
  void wayTo_nameWithALineBreak_isRefused() {
    assertThatThrownBy(() -> relay.wayTo("127.0.0.1\n", 1)).hasMessageContaining("no host name");
  }

  @Test
  void wayTo_closed_startsNothing() {
    relay.close();

    assertThatThrownBy(() -> relay.wayTo("127.0.0.1", 1)).isInstanceOf(IllegalStateException.class);
    assertThat(home).isEmptyDirectory();
  }

  private record Ends(Tunnel tunnel, Socket client, Socket server) {}

  private Ends connect() throws IOException {
    ServerSocket server = keep(new ServerSocket(0, 1, HERE));
    server.setSoTimeout(20_000);
    Tunnel tunnel = tunnelTo(server.getLocalPort());
    Ends ends = new Ends(tunnel, dial(tunnel), keep(server.accept()));
    ends.server.getOutputStream().write(42);
    assertThat(ends.client.getInputStream().read()).isEqualTo(42);
    return ends;
  }

  private Tunnel tunnelTo(int port) {
    return keep(PortTunnel.open(relay.wayTo("127.0.0.1", port), FAILURES, closed -> {}));
  }

  private Socket dial(Tunnel tunnel) throws IOException {
    Socket socket = keep(new Socket(HERE, tunnel.localPort()));
    socket.setSoTimeout(20_000);
    return socket;
  }

  private static FutureTask<Boolean> transfer(Socket from, Socket to, int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    FutureTask<Boolean> written = write(from, bytes);
    return start(
        () -> Arrays.equals(to.getInputStream().readNBytes(count), bytes) && written.get());
  }

  private static FutureTask<Boolean> write(Socket to, byte[] bytes) {
    return start(() -> {
      to.getOutputStream().write(bytes);
      return true;
    });
  }

  private static FutureTask<Boolean> start(Callable<Boolean> work) {
    FutureTask<Boolean> task = new FutureTask<>(work);
    DaemonThreads.start("test", task);
    return task;
  }

  private static void assertReset(Socket client, Tunnel tunnel, Code code, Reach reach) {
    assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
    RecoveryException failure = tunnel.lastFailure().orElseThrow();
    assertThat(failure.code()).isEqualTo(code);
    assertThat(FailedObservation.of(failure).reach()).isEqualTo(reach);
  }

  private CommandRelay relayAfter(String profile) {
    List<String> login = List.of("sh", "-c", profile + "; echo $$ >> sessions; exec \"$@\"", "sh");
    return keep(
        new CommandRelay(new LocalShell("ops", home.toFile(), login), Clock.system(), FAILURES));
  }

  private List<String> sessions() throws IOException {
    return Files.readAllLines(home.resolve("sessions"));
  }

  /** Finds them by their working directory, because an orphan is no descendant any more. */
  private List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses().filter(this::worksAtHome).toList();
  }

  private boolean worksAtHome(ProcessHandle process) {
    try {
      return Files.isSameFile(Path.of("/proc/" + process.pid() + "/cwd"), home);
    } catch (IOException e) {
      return false;
    }
  }

  private <T extends AutoCloseable> T keep(T closeable) {
    open.add(closeable);
    return closeable;
  }
}
