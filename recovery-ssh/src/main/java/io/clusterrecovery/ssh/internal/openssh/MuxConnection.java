package io.clusterrecovery.ssh.internal.openssh;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.JumpFailures;
import io.clusterrecovery.ssh.internal.SessionSlots;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.tunnel.CommandRelay;
import io.clusterrecovery.ssh.internal.tunnel.TunnelWay;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The multiplexed connection to a host: the person's shared one, or else a private one. All host
 * objects of the process with equal settings use the same, so that ssh asks once. The last one
 * closes it. Thread-safe.
 */
public final class MuxConnection {
  /** Also guards each count of users. */
  private static final Map<List<Object>, MuxConnection> IN_USE = new HashMap<>();

  private final SshTarget target;
  private final Failures failures;
  private final Optional<MuxConnection> jump;
  private final MasterLogin login;
  private final SessionSlots slots;
  private final ReentrantLock connecting = new ReentrantLock();
  private final AtomicReference<@Nullable PrivateMaster> master = new AtomicReference<>();
  private int users;
  private volatile @Nullable ControlSocket socket;
  private volatile boolean closed;
  private @Nullable CommandRelay relay;
  private @Nullable MuxConnection ofRelay;

  private MuxConnection(SshTarget target) {
    this.target = target;
    this.failures = new Failures(target.address());
    this.jump = Optional.ofNullable(target.jump()).map(MuxConnection::acquire);
    this.login = new MasterLogin(target, this::adopt);
    this.slots = new SessionSlots(failures);
  }

  /**
   * {@return the connection of a target} Does not connect yet. The caller must {@link #release} it.
   */
  public static MuxConnection acquire(SshTarget target) {
    synchronized (IN_USE) {
      MuxConnection connection = IN_USE.get(target.key());
      if (connection == null) {
        connection = new MuxConnection(target);
        IN_USE.put(target.key(), connection);
      }
      connection.users++;
      return connection;
    }
  }

  public void release() {
    synchronized (IN_USE) {
      if (--users > 0) {
        return;
      }
      IN_USE.remove(target.key());
    }
    close();
  }

  /** Connects, unless it is connected. */
  public void connect(ConnectLimits limits) {
    open(limits);
  }

  ControlSocket open(ConnectLimits limits) {
    try {
      connecting.lockInterruptibly();
      try {
        requireNotClosed();
        ControlSocket current = socket;
        if (current == null || !current.isOpen()) {
          Optional<ControlSocket> shared =
              target
                  .sharedSocket()
                  .map(path -> new ControlSocket(Path.of(path), Optional.empty()))
                  .filter(ControlSocket::isOpen);
          current =
              shared.isPresent() ? shared.get() : login.open(limits, jump.map(this::openJump));
          socket = current;
        }
        return current;
      } finally {
        connecting.unlock();
      }
    } catch (InterruptedException e) {
      throw failures.interrupted("connecting", "nothing", e);
    }
  }

  private ControlSocket openJump(MuxConnection through) {
    try {
      return through.open(
          ConnectLimits.of(Optional.empty(), Optional.empty(), through.target.connectTimeout()));
    } catch (RefusedException e) {
      throw JumpFailures.unusable(e, failures);
    }
  }

  private void adopt(PrivateMaster started) {
    Optional.ofNullable(master.getAndSet(started)).ifPresent(PrivateMaster::close);
    requireNotClosed();
  }

  private void requireNotClosed() {
    if (closed) {
      throw new IllegalStateException("the connection to " + target.address() + " was closed");
    }
  }

  public boolean isConnected() {
    ControlSocket current = socket;
    return current != null && current.isOpen();
  }

  /** {@return whether it was made before and is broken now} */
  public boolean isLost() {
    return socket != null && !isConnected();
  }

  public Shell shell(ConnectLimits limits) {
    return new MuxShell(target, () -> open(limits), slots, limits.login(), false);
  }

  /** {@return the way to a port by the server's forwarding} */
  public TunnelWay forwardTo(String host, int port, ConnectLimits limits) {
    open(limits);
    return new MuxWay(target, () -> open(limits), host, port);
  }

  /** {@return the way to a port through a command on the host} */
  public TunnelWay relayTo(String host, int port, ConnectLimits limits) {
    boolean loginIsFree = !open(limits).isShared() && !login.asks();
    return ensureRelay(loginIsFree, limits).wayTo(host, port);
  }

  /** The relay holds a session. With a connection of its own, {@code MaxSessions 1} is enough. */
  private synchronized CommandRelay ensureRelay(boolean ownConnection, ConnectLimits limits) {
    requireNotClosed();
    if (relay == null) {
      ofRelay = ownConnection ? new MuxConnection(target) : null;
      MuxConnection carrier = ofRelay == null ? this : ofRelay;

      relay =
          new CommandRelay(
              new MuxShell(target, () -> carrier.open(limits), carrier.slots, limits.login(), true),
              Clock.system(),
              failures);
    }
    return relay;
  }

  private synchronized void close() {
    closed = true;
    Optional.ofNullable(relay).ifPresent(CommandRelay::close);
    Optional.ofNullable(ofRelay).ifPresent(MuxConnection::close);
    Optional.ofNullable(master.get()).ifPresent(PrivateMaster::close);
    jump.ifPresent(MuxConnection::release);
  }
}
