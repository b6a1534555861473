package io.clusterrecovery.ssh.internal.tunnel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.QuietClose;
import io.clusterrecovery.ssh.internal.TunnelFailures;
import io.clusterrecovery.ssh.internal.tunnel.RelayFrames.Frame;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * One connection through a {@link RelaySession}. Each direction has a window, so a side that does
 * not read holds up only its own connection.
 *
 * <p>bash cannot close one direction of a socket. So the server does not see that the client has
 * ended its direction, and the connection is reset when the server has been quiet for a while.
 */
final class RelayStream {
  /** Frames of up to 256 KiB that the client has not taken yet. */
  private static final int RECEIVE_WINDOW = 16;

  /** So many pieces fit into a pipe of 64 KiB, also if each begins a new page. */
  private static final int SEND_WINDOW = 4;

  private static final int PIECE = 8 << 10;
  private static final Duration QUIET_LIMIT = Duration.ofSeconds(5);

  /** The errors of connect and getaddrinfo, as bash's lib/sh/netopen.c prints them. */
  private static final Pattern NO_SERVER =
      Pattern.compile(
          "connect: (Connection|No route|Network is|Host is)|not known|name resolution|No address");

  private final RelaySession session;
  private final Socket socket;
  private final String target;
  private final Failures failures;
  private final BlockingQueue<Frame> events = new LinkedBlockingQueue<>();
  private final Semaphore window = new Semaphore(SEND_WINDOW);
  private final int id;

  RelayStream(RelaySession session, Socket socket, String host, int port, Failures failures) {
    this.session = session;
    this.socket = socket;
    this.target = host + ":" + port;
    this.failures = failures;
    this.id = session.register(events::add);
    session.request(
        id, "open " + host + " " + port + "\n" + (id + " more\n").repeat(RECEIVE_WINDOW));
  }

  /** Does what {@link TunnelWay#serve} says. */
  void serve(Runnable onOpen) throws IOException, InterruptedException {
    try {
      socket.setTcpNoDelay(true);
      DaemonThreads.start("tunnel-send", this::sendAll);
      receiveAll(onOpen);
    } finally {
      session.release(id);
      // Lets the sender run into the closed socket.
      window.release(Integer.MAX_VALUE - SEND_WINDOW);
    }
  }

  private void receiveAll(Runnable onOpen) throws IOException, InterruptedException {
    boolean serverEnded = false;
    boolean clientEnded = false;
    boolean unsent = false;
    while (!serverEnded || !clientEnded || window.availablePermits() < SEND_WINDOW) {
      Frame event = events.poll(QUIET_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
      if (socket.isClosed() || (event == null && clientEnded)) {
        throw new IOException("the client has left");
      }
      if (event != null) {
        switch (event.kind()) {
          case "open" -> onOpen.run();
          case "data" -> {
            socket.getOutputStream().write(event.bytes().getBytes(ISO_8859_1));
            session.request(id, "more\n");
          }
          case "sent" -> window.release();
          case "unsent" -> unsent = true;
          case "end" -> serverEnded = true;
          case "client-end" -> clientEnded = true;
          case "refused" -> throw refused(event.bytes().strip());
          default -> throw lost();
        }
      }
      // A server that takes no more may have said why, so its last bytes are passed on first.
      if (unsent && (serverEnded || event == null)) {
        throw lost();
      }
      if (serverEnded && !socket.isOutputShutdown()) {
        socket.shutdownOutput();
      }
    }
  }

  private void sendAll() {
    byte[] piece = new byte[PIECE];
    try {
      InputStream in = socket.getInputStream();
      for (int n = in.read(piece); n >= 0; n = in.read(piece)) {
        window.acquireUninterruptibly();
        session.request(id, "send " + n + "\n" + new String(piece, 0, n, ISO_8859_1));
      }
    } catch (IOException e) {
      QuietClose.reset(socket);
    }
    events.add(new Frame(id, "client-end", ""));
  }

  private RecoveryException refused(String said) {
    return NO_SERVER.matcher(said).find()
        ? new TunnelFailures(failures, target).unanswered(null)
        : Reach.NOT_ASKED.mark(
            failures.refused(
                Code.TUNNEL_REFUSED,
                "bash could not try to connect to %s: %s."
                    .formatted(target, said.substring(said.lastIndexOf(':') + 1).strip()),
                "Check that the login user can open connections with bash's /dev/tcp on that"
                    + " host."));
  }

  private RecoveryException lost() {
    return Reach.NOT_ASKED.mark(new TunnelFailures(failures, target).lost(null));
  }
}
