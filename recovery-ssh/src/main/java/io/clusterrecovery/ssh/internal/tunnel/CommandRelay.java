package io.clusterrecovery.ssh.internal.tunnel;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.shell.Runner;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.shell.Starter;
import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Carries the connections of all tunnels of a host through one command there, for an SSH server
 * that forbids forwarding. The command runs as the login user and takes one session. Thread-safe.
 */
public final class CommandRelay implements AutoCloseable {
  private final Runner runner;
  private final Failures failures;
  private volatile @Nullable RelaySession session;
  private volatile boolean closed;

  public CommandRelay(Shell shell, Clock clock, Failures failures) {
    this.runner = new Runner(new Starter(shell, null, clock, failures), clock, failures);
    this.failures = failures;
  }

  /**
   * {@return the way to a port that the host reaches} Starts the command unless it runs, so that a
   * client does not take a slow start for a silent server.
   *
   * @throws RecoveryException if the command cannot be started
   */
  public TunnelWay wayTo(String host, int port) {
    if (!host.matches("[\\w.:%-]+")) {
      throw Reach.NOT_ASKED.mark(
          failures.refused(
              Code.TUNNEL_REFUSED,
              "the target of a tunnel is no host name or address: '" + host + "'.",
              "Correct that name."));
    }
    ensureSession();
    return new TunnelWay() {
      @Override
      public void serve(Socket socket, Runnable onOpen) throws IOException, InterruptedException {
        new RelayStream(ensureSession(), socket, host, port, failures).serve(onOpen);
      }

      @Override
      public void close() {
        // The session stays for the host's other tunnels.
      }
    };
  }

  private RelaySession ensureSession() {
    try {
      RelaySession current = startUnlessRunning();
      current.awaitReady();
      return current;
    } catch (RecoveryException e) {
      // A new failure, because this one may be marked with what it shows of the relay's host.
      throw e.code() == Code.INTERRUPTED
          ? e
          : Reach.NOT_ASKED.mark(Refusals.refused(e.code(), e.found(), e.next(), e));
    }
  }

  private synchronized RelaySession startUnlessRunning() {
    RelaySession current = session;
    if (!closed && (current == null || current.hasEnded())) {
      closeSession();
      current = new RelaySession(runner, failures);
      session = current;
    }
    if (closed || current == null) {
      closeSession();
      throw new IllegalStateException("this host object was closed");
    }
    return current;
  }

  @Override
  public void close() {
    closed = true;
    closeSession();
  }

  private void closeSession() {
    RelaySession current = session;
    if (current != null) {
      current.close();
    }
  }
}
