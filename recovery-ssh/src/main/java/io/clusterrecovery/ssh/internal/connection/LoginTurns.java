package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Limits the logins that this process has under way to one server. sshd turns further ones away, by
 * default from ten on, and on a hardened host from three (MaxStartups in sshd_config(5)). The
 * server counts all connections, so this state is global. Thread-safe.
 */
final class LoginTurns {
  private static final int MOST = 3;
  private static final int TRIES = 4;

  /** A host that has not answered by then may be off, and its logins must not wait in a row. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

  private static final Duration PACE = Duration.ofMillis(100);
  private static final List<Turn> UNDER_WAY = new ArrayList<>();

  private LoginTurns() {}

  /** One login. */
  static final class Turn {
    private final String server;
    private final long begun = System.nanoTime();
    private volatile BooleanSupplier answered = () -> false;
    private volatile boolean crowded;

    private Turn(String server) {
      this.server = server;
    }

    /** Takes the way to tell whether the server has answered this login. */
    void follow(BooleanSupplier hasAnswered) {
      answered = hasAnswered;
    }

    private boolean counts() {
      return System.nanoTime() - begun < ANSWER_LIMIT.toNanos() || answered.getAsBoolean();
    }
  }

  /**
   * Logs in when it is its turn. If the server turns it away beside other logins of this process,
   * it waits for those, and tries again.
   *
   * @param limit the longest wait for a turn; after that, the login begins anyway
   */
  static <T> T take(String server, Duration limit, Function<Turn, T> login)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Turn turn = await(server, attempt == 1 ? MOST : 1, limit);
      try {
        return login.apply(turn);
      } catch (RefusedException e) {
        if (attempt == TRIES || !turn.crowded || !ConnectionFailures.isTurnedAway(e)) {
          throw e;
        }
      } finally {
        end(turn);
      }
    }
  }

  private static Turn await(String server, int most, Duration limit) throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    synchronized (UNDER_WAY) {
      while (at(server).stream().filter(Turn::counts).count() >= most
          && end - System.nanoTime() > 0) {
        UNDER_WAY.wait(PACE.toMillis());
      }
      Turn turn = new Turn(server);
      // The server may still count a login that has just ended.
      turn.crowded = most < MOST || !at(server).isEmpty();
      at(server).forEach(other -> other.crowded = true);
      UNDER_WAY.add(turn);
      return turn;
    }
  }

  private static List<Turn> at(String server) {
    return UNDER_WAY.stream().filter(turn -> turn.server.equals(server)).toList();
  }

  private static void end(Turn turn) {
    synchronized (UNDER_WAY) {
      UNDER_WAY.remove(turn);
      UNDER_WAY.notifyAll();
    }
  }
}
