package io.clusterrecovery.ssh.internal.transport;

import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.SessionSlots;
import io.clusterrecovery.ssh.internal.openssh.MuxConnection;
import io.clusterrecovery.ssh.internal.openssh.SshTarget;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.shell.ShellProcess;
import io.clusterrecovery.ssh.internal.tunnel.TunnelWay;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reaches a host with the system's ssh. Other host objects may go on using the connection after
 * this one was closed.
 */
final class SystemTransport implements Transport, Shell {
  private final SshTarget target;
  private final ConnectLimits limits;
  private final MuxConnection connection;
  private final AtomicBoolean closed = new AtomicBoolean();

  SystemTransport(SshTarget target, ConnectLimits limits) {
    this.target = target;
    this.limits = limits;
    this.connection = MuxConnection.acquire(target);
  }

  SshTarget target() {
    return target;
  }

  private MuxConnection connection() {
    if (closed.get()) {
      throw new IllegalStateException("the connection to " + address() + " was closed");
    }
    return connection;
  }

  @Override
  public String address() {
    return target.address();
  }

  @Override
  public int port() {
    return target.port();
  }

  @Override
  public Duration connectLimit() {
    return limits.login();
  }

  @Override
  public List<String> forced() {
    return List.of();
  }

  @Override
  public Shell shell() {
    return this;
  }

  @Override
  public String login() {
    return target.user();
  }

  @Override
  public Optional<SessionSlots> sessions() {
    return connection.shell(limits).sessions();
  }

  @Override
  public void expectMuch() {
    connection.shell(limits).expectMuch();
  }

  @Override
  public ShellProcess start(String line, OutputStream out, OutputStream err) {
    return connection().shell(limits).start(line, out, err);
  }

  @Override
  public void connect() {
    connection().connect(limits);
  }

  @Override
  public boolean isConnected() {
    return !closed.get() && connection.isConnected();
  }

  @Override
  public boolean isLost() {
    return connection.isLost();
  }

  @Override
  public TunnelWay forwardTo(String host, int port) {
    return connection().forwardTo(host, port, limits);
  }

  @Override
  public TunnelWay relayTo(String host, int port) {
    return connection().relayTo(host, port, limits);
  }

  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      connection.release();
    }
  }
}
