package io.clusterrecovery.ssh.internal.transport;

import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.tunnel.TunnelWay;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The SSH client of one host. Thread-safe. */
public interface Transport extends AutoCloseable {
  /** {@return the name of the host in messages and plans} */
  String address();

  int port();

  /** {@return the address that the next login dials, if it is known to dial that itself} */
  default Optional<InetSocketAddress> loginAddress() {
    return Optional.empty();
  }

  Duration connectLimit();

  /** {@return the overridden safety checks} */
  List<String> forced();

  Shell shell();

  /** Connects, unless it is connected. */
  void connect();

  boolean isConnected();

  /** {@return whether the connection was made before and is broken now} */
  boolean isLost();

  /** {@return the way to a port by the server's forwarding} Connects to the host. */
  TunnelWay forwardTo(String host, int port);

  /** {@return the way to a port through a command on the host} Connects to the host. */
  TunnelWay relayTo(String host, int port);

  @Override
  void close();
}
