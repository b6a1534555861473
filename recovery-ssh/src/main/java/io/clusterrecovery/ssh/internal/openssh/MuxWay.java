package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.BoundedCalls;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.TunnelFailures;
import io.clusterrecovery.ssh.internal.tunnel.TunnelWay;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Connections go on from the host by its server's forwarding, each through one {@code ssh -W}. */
final class MuxWay implements TunnelWay {
  /** See {@code mux_client_request_stdio_fwd} in OpenSSH's mux.c. */
  private static final String OPENED = "master session id";

  /** Longer than Linux tries to connect. */
  private static final Duration OPEN_LIMIT = Duration.ofMinutes(3);

  private final SshTarget target;
  private final Supplier<ControlSocket> connection;
  private final String host;
  private final int port;
  private final TunnelFailures failures;
  private final Set<Process> running = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  MuxWay(SshTarget target, Supplier<ControlSocket> connection, String host, int port) {
    this.target = target;
    this.connection = connection;
    this.host = host;
    this.port = port;
    this.failures = new TunnelFailures(new Failures(target.address()), host + ":" + port);
  }

  @Override
  public void serve(Socket socket, Runnable onOpen) throws IOException, InterruptedException {
    ControlSocket control = connection.get();
    long position = control.logPosition();
    Process ssh = start(control, host, port);
    try {
      if (!awaitOpening(ssh)) {
        throw control.foundNoListener(position) || (control.isShared() && forwardsToItself(control))
            ? failures.unanswered(null)
            : failures.forbidden(null);
      }
      onOpen.run();
      DaemonThreads.start("tunnel-send", () -> send(socket, ssh));
      ssh.getInputStream().transferTo(socket.getOutputStream());
      // ssh -W also exits with 0 if the connection has broken.
      if (!control.isOpen()) {
        throw failures.lost(null);
      }
    } finally {
      end(ssh);
    }
  }

  /**
   * A shared connection does not tell why the server has refused. A server that forwards to its own
   * port allows forwarding, unless its PermitOpen lists just that port.
   */
  private boolean forwardsToItself(ControlSocket control) throws InterruptedException {
    for (String address : List.of("127.0.0.1", target.host())) {
      Process ssh = start(control, address, target.port());
      try {
        if (awaitOpening(ssh)) {
          return true;
        }
      } finally {
        end(ssh);
      }
    }
    return false;
  }

  private Process start(ControlSocket control, String to, int at) {
    Process ssh =
        SshPrograms.start(
            SshPrograms.detached(
                control.client(List.of("-v", ControlSocket.forwardOption(to, at)))),
            failures.failures());
    running.add(ssh);
    if (closed) {
      end(ssh);
    }
    return ssh;
  }

  /** {@return true if the server has connected, false if it has refused} */
  private boolean awaitOpening(Process ssh) throws InterruptedException {
    try {
      return BoundedCalls.call(
              "tunnel-open",
              OPEN_LIMIT,
              () -> true,
              () ->
                  ssh.errorReader(UTF_8)
                      .lines()
                      .filter(line -> line.contains(OPENED) || line.contains(ControlSocket.REFUSED))
                      .findFirst())
          .orElseThrow(() -> Reach.NOT_ASKED.mark(failures.lost(null)))
          .contains(OPENED);
    } catch (ExecutionException | TimeoutException e) {
      throw Reach.NOT_ASKED.mark(failures.lost(e));
    }
  }

  private void send(Socket socket, Process ssh) {
    byte[] buffer = new byte[32 << 10];
    try (OutputStream to = ssh.getOutputStream()) {
      for (int n = read(socket, buffer, ssh); n >= 0; n = read(socket, buffer, ssh)) {
        to.write(buffer, 0, n);
        to.flush();
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(MuxWay.class).debug("the other side of a tunnel reads no more", e);
    }
  }

  private int read(Socket socket, byte[] buffer, Process ssh) {
    try {
      return socket.getInputStream().read(buffer);
    } catch (IOException e) {
      end(ssh);
      return -1;
    }
  }

  private void end(Process ssh) {
    running.remove(ssh);
    ssh.toHandle().destroyForcibly();
  }

  @Override
  public void close() {
    closed = true;
    running.forEach(this::end);
  }
}
