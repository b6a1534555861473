package io.clusterrecovery.ssh.internal.tunnel;

import io.clusterrecovery.ssh.internal.connection.Connection;
import java.time.Duration;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The sessions of a tunnel: one for each connection through it, as long as these are few.
 *
 * <p>In the library a reader that is slow here holds up its whole session, the answers to others
 * included. So no two connections share one until there are as many sessions as are made at most.
 */
final class TunnelSessions implements AutoCloseable {
  static final int MOST = 8;

  /**
   * The time that closing waits for connections to end. One that is still being opened does not.
   */
  private static final Duration END_LIMIT = Duration.ofMillis(100);

  private final SpareSessions spares;
  private final IdentityHashMap<Connection, Integer> users = new IdentityHashMap<>();
  private boolean closed;

  /** Fails if the host cannot be reached. */
  TunnelSessions(SpareSessions spares) {
    this.spares = spares;
    users.put(spares.takeProven(), 0);
  }

  /** {@return the session with the fewest users, a new one if all are in use and few} */
  synchronized Connection take() {
    if (closed) {
      throw new IllegalStateException("the tunnel was closed");
    }
    Connection least =
        users.keySet().stream().min(Comparator.comparingInt(this::usersOf)).orElseGet(spares::take);
    Connection taken = usersOf(least) > 0 && users.size() < MOST ? spares.take() : least;
    users.merge(taken, 1, Integer::sum);
    return taken;
  }

  /** One that is idle stays for the next connection, others become spare. */
  void giveBack(Connection session) {
    if (isOneTooMany(session)) {
      spares.giveBack(session);
    }
  }

  /** Closes a session, unless another connection uses it. The next connection logs in anew. */
  void discard(Connection session) {
    synchronized (this) {
      if (usersOf(session) > 1) {
        return;
      }
      users.remove(session);
    }
    session.close();
  }

  private synchronized boolean isOneTooMany(Connection session) {
    users.computeIfPresent(session, (same, count) -> count - 1);
    notifyAll();
    boolean idle = usersOf(session) <= 0;
    boolean another = users.keySet().stream().anyMatch(s -> s != session && usersOf(s) == 0);
    return idle && another && users.remove(session) != null;
  }

  private int usersOf(Connection session) {
    return users.getOrDefault(session, 0);
  }

  /** {@return all sessions, each with the users that it still has} They are the caller's now. */
  private synchronized IdentityHashMap<Connection, Integer> drain() {
    closed = true;
    long end = System.nanoTime() + END_LIMIT.toNanos();
    try {
      while (users.values().stream().anyMatch(count -> count > 0) && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    IdentityHashMap<Connection, Integer> all = new IdentityHashMap<>(users);
    users.clear();
    return all;
  }

  @Override
  public void close() {
    drain()
        .forEach((session, left) -> {
          if (left == 0) {
            spares.giveBack(session);
          } else {
            session.close();
          }
        });
  }
}
