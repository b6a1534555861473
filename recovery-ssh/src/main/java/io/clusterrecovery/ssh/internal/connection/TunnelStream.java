package io.clusterrecovery.ssh.internal.connection;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import com.jcraft.jsch.ChannelDirectTCPIP;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.TunnelFailures;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * One connection through a tunnel. Each direction ends by itself; when the session breaks the local
 * side sees a reset, never an end that looks like a good one.
 */
public final class TunnelStream {
  private static final int PROHIBITED = 1;
  private static final int CONNECT_FAILED = 2;

  /**
   * The host may send so much in one round trip. Window and packet are OpenSSH's (CHAN_TCP_* in its
   * {@code channels.h}); the library's own are 128 KiB and 16 KiB. The window takes no heap, since
   * each packet is passed on before the next one is read.
   */
  private static final int WINDOW = 2 << 20;

  private static final int PACKET = 32 << 10;

  private final Socket socket;
  private final ChannelDirectTCPIP channel;
  private final TunnelSink sink;
  private final TunnelFailures failures;

  private TunnelStream(
      Socket socket, ChannelDirectTCPIP channel, TunnelSink sink, TunnelFailures failures) {
    this.socket = socket;
    this.channel = channel;
    this.sink = sink;
    this.failures = failures;
  }

  /**
   * Lets the host connect to a port.
   *
   * @throws RefusedException if it does not
   */
  public static TunnelStream open(
      Connection session, Socket socket, String host, int port, Failures failures)
      throws IOException {
    TunnelFailures target = new TunnelFailures(failures, host + ":" + port);
    // The last one is that of the channel that was opened, or refused.
    Deque<TunnelSink> sinks = new ConcurrentLinkedDeque<>();
    try {
      ChannelDirectTCPIP channel =
          session.open(
              "direct-tcpip",
              ChannelDirectTCPIP.class,
              c -> {
                sinks.add(new TunnelSink(socket, c));
                c.setHost(host);
                c.setPort(port);
                c.setLocalWindowSizeMax(WINDOW);
                c.setLocalPacketSize(PACKET);
                c.setOutputStream(sinks.getLast());
              });
      TunnelSink sink = sinks.getLast();
      sink.opened();
      return new TunnelStream(socket, channel, sink, target);
    } catch (RefusedException e) {
      throw sinks.isEmpty() ? e : refused(e, sinks.getLast().refusal(), target);
    }
  }

  /**
   * Passes on what comes from either side until both have ended.
   *
   * @throws RecoveryException if the session broke
   * @throws IOException if the local side broke
   */
  public void untilEnd() throws IOException, InterruptedException {
    try {
      sendAll(socket.getInputStream());
      // The other side may still have something to say.
      sink.awaitEnd();
      if (sink.isBroken()) {
        throw failures.lost(null);
      }
    } catch (IOException e) {
      if (sink.isBroken()) {
        throw failures.lost(e);
      }
      throw e;
    } finally {
      channel.disconnect();
    }
  }

  /**
   * Lets {@link #untilEnd} return once the local socket is closed, whatever the other side does.
   */
  public void abandon() {
    sink.abandon();
  }

  private void sendAll(InputStream in) throws IOException {
    byte[] buffer = new byte[32 << 10];
    try (OutputStream out = channel.getOutputStream()) {
      for (int n = in.read(buffer); n >= 0 && !channel.isClosed(); n = in.read(buffer)) {
        out.write(buffer, 0, n);
        out.flush();
      }
    }
  }

  private static RefusedException refused(RefusedException e, int reason, TunnelFailures failures) {
    return switch (reason) {
      case PROHIBITED -> failures.forbidden(e);
      case CONNECT_FAILED -> failures.unanswered(e);
      default -> e;
    };
  }
}
