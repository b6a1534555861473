package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.host.PortProbe.Place;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tries ports from this machine, without a proxy. */
record LocalLookout() implements Lookout {
  @Override
  public Attempt tryPorts(List<Place> ports, int seconds) {
    Duration begun = Clock.system().elapsed();
    Map<Place, Outcome> outcomes =
        Concurrently.map(ports, port -> Map.entry(port, tryPort(port, seconds))).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    return new Attempt(outcomes, Clock.system().elapsed().minus(begun));
  }

  /** A name counts as silent only when all its addresses have had their time. */
  private static Outcome tryPort(Place port, int seconds) {
    try {
      List<Outcome> all =
          Concurrently.map(
              List.of(InetAddress.getAllByName(port.host())),
              address -> dial(new InetSocketAddress(address, port.port()), seconds));
      return all.contains(Outcome.OPEN) ? Outcome.OPEN : Collections.max(all);
    } catch (UnknownHostException e) {
      return Outcome.UNRESOLVED;
    }
  }

  /** Unlike a plain socket, a channel ends at an interrupt. */
  private static Outcome dial(InetSocketAddress address, int seconds) {
    try (SocketChannel channel = SocketChannel.open()) {
      channel.socket().connect(address, seconds * 1000);
      return Outcome.OPEN;
    } catch (SocketTimeoutException e) {
      return Outcome.LATE;
    } catch (NoRouteToHostException e) {
      return Outcome.UNREACHABLE;
    } catch (IOException | UnsupportedAddressTypeException e) {
      return Outcome.CLOSED;
    }
  }
}
