package io.clusterrecovery.ssh.internal.transport;

import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.config.IgnoredKeywords;
import io.clusterrecovery.ssh.internal.connection.Connection;
import io.clusterrecovery.ssh.internal.connection.SshSettings;
import io.clusterrecovery.ssh.internal.connection.SshShell;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.tunnel.CommandRelay;
import io.clusterrecovery.ssh.internal.tunnel.SpareSessions;
import io.clusterrecovery.ssh.internal.tunnel.SshWay;
import io.clusterrecovery.ssh.internal.tunnel.TunnelWay;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reaches a host with JSch. Tunnels have connections of their own, because a slow reader holds up a
 * whole connection.
 */
final class JschTransport implements Transport {
  private final SshSettings settings;
  private final Failures failures;
  private final Connection connection;
  private final Connection ofRelay;
  private final CommandRelay relay;
  private final SpareSessions spares;

  JschTransport(SshSettings settings) {
    this.settings = settings;
    this.failures = new Failures(settings.address());
    this.connection = new Connection(settings, failures);
    this.ofRelay = new Connection(settings, failures);
    this.spares = new SpareSessions(() -> new Connection(settings, failures));
    this.relay =
        new CommandRelay(new SshShell(settings.user(), ofRelay), settings.clock(), failures);
  }

  SshSettings settings() {
    return settings;
  }

  @Override
  public String address() {
    return settings.address();
  }

  @Override
  public int port() {
    return settings.port();
  }

  /** If ssh would take another way, the login's own failure has to say so. */
  @Override
  public Optional<InetSocketAddress> loginAddress() {
    boolean direct =
        settings.via() == null
            && settings.command().isEmpty()
            && System.getProperty("socksProxyHost", "").isEmpty()
            && settings.ignored().slips().isEmpty()
            && settings.ignored().about(IgnoredKeywords.Topic.ROUTE).isEmpty();
    return direct && !connection.isConnected()
        ? Optional.of(InetSocketAddress.createUnresolved(settings.host(), settings.port()))
        : Optional.empty();
  }

  @Override
  public Duration connectLimit() {
    return settings.connectLimit();
  }

  @Override
  public List<String> forced() {
    return settings.forced();
  }

  @Override
  public Shell shell() {
    return new SshShell(settings.user(), connection);
  }

  @Override
  public void connect() {
    connection.connect();
  }

  @Override
  public boolean isConnected() {
    return connection.isConnected();
  }

  @Override
  public boolean isLost() {
    return connection.isLost();
  }

  @Override
  public TunnelWay forwardTo(String host, int port) {
    return new SshWay(spares, host, port, failures);
  }

  @Override
  public TunnelWay relayTo(String host, int port) {
    ofRelay.connect();
    return relay.wayTo(host, port);
  }

  @Override
  public void close() {
    relay.close();
    ofRelay.close();
    spares.close();
    connection.close();
  }
}
