package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.Channel;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.Traffic;
import io.clusterrecovery.ssh.internal.BoundedCalls;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.SessionSlots;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The one session of a host: made when first needed, made again when it was lost. */
public final class Connection implements AutoCloseable {

  /** The library's message when the server refuses a channel, or does not answer in time. */
  private static final String NOT_OPENED = "channel is not opened.";

  private final SshSettings settings;
  private final Failures failures;
  private final Connector connector;
  private final ReentrantLock connecting = new ReentrantLock();
  private final SessionSlots slots;
  private volatile @Nullable Session session;
  private volatile boolean closed;

  public Connection(SshSettings settings, Failures failures) {
    this.settings = settings;
    this.failures = failures;
    this.slots = new SessionSlots(failures);
    this.connector = new Connector(settings, failures);
  }

  /** Readies a channel before it is opened. */
  interface Preparation<C extends Channel> {
    void on(C channel) throws JSchException;
  }

  /** Opens a channel; a request in it goes out last, so a failure means nothing was started. */
  <C extends Channel> C open(String kind, Class<C> type, Preparation<C> preparation) {
    return tryOpen(kind, type, preparation).orElseThrow(this::notOpened);
  }

  /** Likewise; empty if the server refuses. */
  <C extends Channel> Optional<C> tryOpen(String kind, Class<C> type, Preparation<C> preparation) {
    Session first = session();
    try {
      return Optional.of(open(first, kind, type, preparation));
    } catch (JSchException e) {
      if (first.isConnected() && NOT_OPENED.equals(e.getMessage())) {
        return Optional.empty();
      }
      // It is broken, though it may not have noticed yet.
      first.disconnect();
    }
    try {
      return Optional.of(open(session(), kind, type, preparation));
    } catch (JSchException e) {
      throw notOpened(e);
    }
  }

  SessionSlots slots() {
    return slots;
  }

  /** Opens a session for a command, as {@link SessionSlots#open} does. */
  <T> T openSession(Function<Runnable, Optional<T>> attempt) {
    connect();
    return slots.open(settings.connectLimit(), attempt).orElseThrow(this::notOpened);
  }

  /** Connects, unless it is connected. */
  public void connect() {
    session();
  }

  /**
   * {@return whether the server opens a channel now} That takes one round trip, and starts nothing
   * on the host (RFC 4254, 6.1). A session that turns out to be broken is made again.
   */
  public boolean answers() {
    Optional<Channel> opened = tryOpen("session", Channel.class, channel -> {});
    opened.ifPresent(Channel::disconnect);
    return opened.isPresent();
  }

  /** {@return whether it was made before and is broken now} */
  public boolean isLost() {
    return session != null && !isConnected();
  }

  public boolean isConnected() {
    Session made = session;
    return made != null && made.isConnected();
  }

  @Override
  public void close() {
    closed = true;
    Session made = session;
    if (made != null) {
      made.disconnect();
    }
  }

  private <C extends Channel> C open(
      Session on, String kind, Class<C> type, Preparation<C> preparation) throws JSchException {
    Channel made = on.openChannel(kind);
    if (made == null) {
      throw new JSchException("the session has just ended");
    }
    C channel = type.cast(made);
    preparation.on(channel);
    Duration limit = settings.connectLimit();
    boolean opened = false;
    try {
      int millis = (int) limit.toMillis();
      BoundedCalls.call(
          "ssh-open-" + settings.host(),
          limit.plusSeconds(1),
          on::isConnected,
          () -> {
            channel.connect(millis);
            return channel;
          });
      opened = true;
      return channel;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof JSchException failure
          ? failure
          : new JSchException(String.valueOf(e.getCause()), e);
    } catch (TimeoutException e) {
      throw new JSchException("no answer", e);
    } catch (InterruptedException e) {
      throw failures.interrupted("opening a channel", "whether anything was started", e);
    } finally {
      if (!opened) {
        channel.disconnect();
      }
    }
  }

  private RecoveryException notOpened() {
    return notOpened(new JSchException("the server refuses it, or does not answer"));
  }

  /** The host may have gone since the connection was made, so this does not show that it is on. */
  private RecoveryException notOpened(JSchException cause) {
    return Reach.NOT_ASKED.mark(
        failures.refused(
            Code.HOST_UNREACHABLE,
            "it is connected, but opens no SSH channel: " + FailureText.of(cause) + ".",
            "Try again. If that does not help, check MaxSessions and the log of the SSH server on the"
                + " host.",
            cause));
  }

  private Session session() {
    try {
      connecting.lockInterruptibly();
    } catch (InterruptedException e) {
      throw failures.interrupted("waiting for the connection", "nothing", e);
    }
    try {
      requireOpen();
      Session made = session;
      if (made == null || !made.isConnected()) {
        Traffic.logSshLogin(failures.host());
        made = connector.connect();
        session = made;
        requireOpen();
      }
      return made;
    } finally {
      connecting.unlock();
    }
  }

  /** A close during the login has not seen the new session. */
  private void requireOpen() {
    if (closed) {
      close();
      throw new IllegalStateException("the connection to " + settings.address() + " was closed");
    }
  }
}
