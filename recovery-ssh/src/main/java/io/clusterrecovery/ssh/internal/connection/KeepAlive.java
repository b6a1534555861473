package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.Session;
import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a peer for an answer again and again, so that its silence means that it is gone.
 *
 * @param silence how long without a byte means that; several questions are unanswered by then
 */
public record KeepAlive(Session session, Route route, Duration silence) {
  /** The default limit of silence. */
  public static final Duration SILENCE = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(KeepAlive.class);
  private static final int QUESTIONS = 5;

  /** Begins, in two threads: a question waits behind a write that is stuck. */
  void start(String host) {
    DaemonThreads.start("ssh-alive-" + host, () -> repeat(this::ask));
    DaemonThreads.start("ssh-stuck-" + host, () -> repeat(() -> route.endIfStuck(silence)));
  }

  private void repeat(Runnable look) {
    try {
      while (session.isConnected()) {
        Clock.system().pause(silence.dividedBy(QUESTIONS));
        look.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void ask() {
    try {
      session.sendKeepAliveMsg();
    } catch (Exception e) {
      // The reader of the session tells whoever uses it that it broke.
      LOG.debug("the connection could not be checked", e);
    }
  }
}
