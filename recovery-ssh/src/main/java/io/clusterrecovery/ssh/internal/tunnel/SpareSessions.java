package io.clusterrecovery.ssh.internal.tunnel;

import io.clusterrecovery.ssh.internal.connection.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** Keeps a few sessions of a host's closed tunnels, so that its next tunnels need no login. */
public final class SpareSessions implements AutoCloseable {
  /** One for each member of a large etcd. */
  private static final int MOST = 5;

  private final Supplier<Connection> make;
  private final Deque<Connection> spare = new ArrayDeque<>();
  private boolean closed;

  public SpareSessions(Supplier<Connection> make) {
    this.make = make;
  }

  /** {@return a session that nobody else uses} It connects when it is first used. */
  synchronized Connection take() {
    return spare.isEmpty() ? make.get() : spare.pop();
  }

  /**
   * {@return a session whose host has just answered} Without that proof, a host that has gone would
   * look like a silent target of the tunnel.
   */
  Connection takeProven() {
    Connection session = take();
    try {
      if (session.isConnected() && !session.answers()) {
        session.close();
        drain().forEach(Connection::close);
        session = make.get();
      }
      session.connect();
      return session;
    } catch (RuntimeException e) {
      session.close();
      throw e;
    }
  }

  /** Keeps or closes a session that has no user. */
  void giveBack(Connection session) {
    if (!keep(session)) {
      session.close();
    }
  }

  private synchronized boolean keep(Connection session) {
    return !closed && spare.size() < MOST && session.isConnected() && spare.offerFirst(session);
  }

  private synchronized List<Connection> drain() {
    List<Connection> all = List.copyOf(spare);
    spare.clear();
    return all;
  }

  /** Closes the spare sessions, and keeps none from now on. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    drain().forEach(Connection::close);
  }
}
