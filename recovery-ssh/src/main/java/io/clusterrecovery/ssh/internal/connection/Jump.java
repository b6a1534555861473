package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.BoundedCalls;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.JumpFailures;
import io.clusterrecovery.ssh.internal.QuietClose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way to a host through another one: a connection of its own to that one, since a slow reader
 * holds up all that goes through its connection. It ends with the connection that it carries.
 */
final class Jump implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Jump.class);
  private static final byte[] LOOPBACK = {127, 0, 0, 1};

  private final Connection connection;
  private final Failures failures;
  private volatile @Nullable RecoveryException prohibition;

  private Jump(Connection connection, Failures failures) {
    this.connection = connection;
    this.failures = failures;
  }

  /**
   * Connects to a jump host.
   *
   * @param behind the failures of the host behind it
   * @throws RefusedException if it cannot be reached or trusted, or does not accept the login
   */
  static Jump to(SshSettings via, Failures behind) {
    Failures failures = new Failures(via.address());
    Connection connection = new Connection(via, failures);
    try {
      connection.connect();
      return new Jump(connection, failures);
    } catch (RefusedException e) {
      throw JumpFailures.unusable(e, behind);
    }
  }

  /** {@return the jump host's refusal to try the port, if there was one} */
  Optional<RecoveryException> prohibition() {
    return Optional.ofNullable(prohibition);
  }

  /** {@return a socket whose other end is a port as the jump host reaches it} */
  Socket socket(String host, int port, Duration limit) throws IOException {
    try {
      return BoundedCalls.call("ssh-jump-to-" + host, limit, () -> true, () -> socket(host, port));
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new SocketTimeoutException("Connect timed out");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private Socket socket(String host, int port) throws IOException {
    try (ServerSocket meeting = new ServerSocket(0, 1, InetAddress.getByAddress(LOOPBACK))) {
      Socket near = new Socket(meeting.getInetAddress(), meeting.getLocalPort());
      try {
        carry(met(meeting, near), host, port);
        return near;
      } catch (IOException e) {
        QuietClose.close(near);
        throw e;
      }
    }
  }

  private static Socket met(ServerSocket meeting, Socket near) throws IOException {
    Socket far = meeting.accept();
    if (far.getPort() != near.getLocalPort()) {
      QuietClose.close(far);
      throw new IOException("another program on this machine has used the connection");
    }
    return far;
  }

  private void carry(Socket far, String host, int port) throws IOException {
    try {
      TunnelStream stream = TunnelStream.open(connection, far, host, port, failures);
      DaemonThreads.start("ssh-jump-" + failures.host(), () -> untilEnd(stream, far));
    } catch (RecoveryException e) {
      QuietClose.close(far);
      if (e.code() == Code.TUNNEL_REFUSED && FailedObservation.of(e).reach() == Reach.NOT_ASKED) {
        prohibition = e;
      }
      IOException refused = new IOException(e.found().replaceFirst("\\.$", ""));
      refused.addSuppressed(e);
      throw refused;
    }
  }

  private void untilEnd(TunnelStream stream, Socket far) {
    try (this;
        far) {
      stream.untilEnd();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RecoveryException e) {
      LOG.debug("a connection through a jump host ended", e);
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
