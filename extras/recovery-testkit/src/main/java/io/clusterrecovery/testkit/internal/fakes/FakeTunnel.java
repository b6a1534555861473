package io.clusterrecovery.testkit.internal.fakes;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A tunnel to what listens on this machine in place of what a host would see. Thread-safe. */
public final class FakeTunnel implements Tunnel {
  /** Stands for the local port of a target to which the host allows no tunnel. */
  public static final int FORBIDDEN = -1;

  private static final Duration PORT_CLOSES = Duration.ofSeconds(1);

  private final Thread acceptor = DaemonThreads.named("fake-tunnel").newThread(this::acceptAll);
  private final ServerSocket server;
  private final String target;
  private final Function<String, @Nullable Integer> ports;
  private volatile Optional<RecoveryException> failure = Optional.empty();

  private FakeTunnel(
      ServerSocket server, String target, Function<String, @Nullable Integer> ports) {
    this.server = server;
    this.target = target;
    this.ports = ports;
  }

  public static FakeTunnel open(String target, Function<String, @Nullable Integer> ports) {
    try {
      ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      FakeTunnel tunnel = new FakeTunnel(server, target, ports);
      tunnel.acceptor.start();
      return tunnel;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public int localPort() {
    return server.getLocalPort();
  }

  @Override
  public Optional<RecoveryException> lastFailure() {
    return failure;
  }

  @Override
  public void close() {
    closeQuietly(server);
    try {
      // Linux keeps a closed socket open until a thread that waits on it has woken (close(2)).
      acceptor.join(PORT_CLOSES.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void acceptAll() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();

        DaemonThreads.start("fake-tunnel", () -> lead(client));
      } catch (IOException e) {
        // Closed.
        return;
      }
    }
  }

  private void lead(Socket client) {
    Integer port = ports.apply(target);
    try (client) {
      if (port == null || port == FORBIDDEN) {
        failure = Optional.of(port == null ? nobodyListens() : forbidden());
        return;
      }
      try (Socket there = new Socket(InetAddress.getLoopbackAddress(), port)) {
        failure = Optional.empty();
        DaemonThreads.start("fake-tunnel", () -> copy(client, there));
        there.getInputStream().transferTo(client.getOutputStream());
      }
    } catch (IOException e) {
      // Both ends see it.
      closeQuietly(client);
    }
  }

  private RecoveryException nobodyListens() {
    return refused(Code.TUNNEL_REFUSED, "Nobody listens at " + target + ".", "Say who does.");
  }

  private RecoveryException forbidden() {
    return FailedObservation.Reach.NOT_ASKED.mark(
        refused(Code.TUNNEL_REFUSED, "The host forbids a tunnel to " + target + ".", "Allow it."));
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
      to.shutdownOutput();
    } catch (IOException e) {
      closeQuietly(to);
    }
  }

  private static void closeQuietly(AutoCloseable what) {
    try {
      what.close();
    } catch (Exception e) {
      // Nothing is left that could be done.
    }
  }

  /** {@return where it leads} */
  @Override
  public String toString() {
    return "fake tunnel from port " + localPort() + " to " + target;
  }
}
