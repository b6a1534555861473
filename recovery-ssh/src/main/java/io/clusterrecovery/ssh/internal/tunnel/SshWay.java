package io.clusterrecovery.ssh.internal.tunnel;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.connection.Connection;
import io.clusterrecovery.ssh.internal.connection.TunnelStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Connections go on from the host, each by a {@link TunnelStream}. */
public final class SshWay implements TunnelWay {
  private final SpareSessions spares;
  private final TunnelSessions sessions;
  private final String host;
  private final int port;
  private final Failures failures;
  private final Map<Socket, TunnelStream> streams = new ConcurrentHashMap<>();

  /** Fails if the host cannot be reached. */
  public SshWay(SpareSessions spares, String host, int port, Failures failures) {
    this.spares = spares;
    this.sessions = new TunnelSessions(spares);
    this.host = host;
    this.port = port;
    this.failures = failures;
  }

  @Override
  public void serve(Socket socket, Runnable onOpen) throws IOException, InterruptedException {
    Connection session = sessions.take();
    try {
      TunnelStream stream = TunnelStream.open(session, socket, host, port, failures);
      streams.put(socket, stream);
      onOpen.run();
      stream.untilEnd();
    } catch (RecoveryException e) {
      if (ForbiddenTunnels.is(e)) {
        // A session keeps the rules of its login, also after the operator has allowed the tunnel.
        spares.close();
        sessions.discard(session);
      }
      throw e;
    } finally {
      streams.remove(socket);
      sessions.giveBack(session);
    }
  }

  @Override
  public void close() {
    streams.values().forEach(TunnelStream::abandon);
    sessions.close();
  }
}
