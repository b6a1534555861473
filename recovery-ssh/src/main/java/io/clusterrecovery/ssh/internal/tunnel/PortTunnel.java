package io.clusterrecovery.ssh.internal.tunnel;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A local port whose connections go on by a {@link TunnelWay}. */
public final class PortTunnel implements Tunnel {
  private static final Logger LOG = LoggerFactory.getLogger(PortTunnel.class);
  private static final int BACKLOG = 50;
  private static final byte[] LOOPBACK = {127, 0, 0, 1};
  private static final Duration PORT_CLOSES = Duration.ofSeconds(1);

  private final TunnelWay way;
  private final ServerSocket server;
  private final Consumer<PortTunnel> onClose;
  private final Thread acceptor;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private volatile @Nullable RecoveryException lastFailure;

  private PortTunnel(TunnelWay way, ServerSocket server, Consumer<PortTunnel> onClose) {
    this.way = way;
    this.server = server;
    this.onClose = onClose;
    this.acceptor =
        DaemonThreads.named("tunnel-" + server.getLocalPort()).newThread(this::acceptAll);
  }

  /** Opens a port; the way is closed with it, also if there is no port to be had. */
  public static PortTunnel open(TunnelWay way, Failures failures, Consumer<PortTunnel> onClose) {
    try {
      ServerSocket server = new ServerSocket(0, BACKLOG, InetAddress.getByAddress(LOOPBACK));
      PortTunnel tunnel = new PortTunnel(way, server, onClose);
      tunnel.acceptor.start();
      return tunnel;
    } catch (IOException e) {
      way.close();
      throw failures.refused(
          Code.UNEXPECTED,
          "no local port could be opened: " + FailureText.of(e) + ".",
          "Free some ports or file descriptors of this process.",
          e);
    }
  }

  @Override
  public int localPort() {
    return server.getLocalPort();
  }

  @Override
  public Optional<RecoveryException> lastFailure() {
    return Optional.ofNullable(lastFailure);
  }

  @Override
  public void close() {
    QuietClose.close(server);
    open.forEach(QuietClose::reset);
    way.close();
    onClose.accept(this);
    awaitClosedPort();
  }

  /** Linux keeps a closed socket open until a thread that waits on it has woken (close(2)). */
  private void awaitClosedPort() {
    try {
      acceptor.join(PORT_CLOSES.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void acceptAll() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        keep(socket);
        DaemonThreads.start("tunnel-" + localPort(), () -> serve(socket));
      } catch (IOException e) {
        LOG.debug("the tunnel accepts no more connections", e);
        QuietClose.close(server);
      }
    }
  }

  /** One that comes while the tunnel is being closed is not missed: it is reset here or there. */
  private void keep(Socket socket) {
    open.add(socket);
    if (server.isClosed()) {
      QuietClose.reset(socket);
    }
  }

  private void serve(Socket socket) {
    try {
      way.serve(socket, () -> lastFailure = null);
      QuietClose.close(socket);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RecoveryException e) {
      lastFailure = e;
      LOG.debug("a connection through the tunnel failed", e);
    } catch (IOException | IllegalStateException e) {
      LOG.debug("a connection through the tunnel was closed on this side", e);
    } finally {
      QuietClose.reset(socket);
      open.remove(socket);
    }
  }
}
