package io.clusterrecovery.internal.shared.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Tunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;

/**
 * Tells a tunnel that its host does not allow from one whose target is silent. The first says
 * nothing about the target, and no wait cures it.
 */
public final class ForbiddenTunnels {
  /** A host says at once that it forbids a tunnel. Only a target that hangs takes so long. */
  private static final int LIMIT_MILLIS = 2000;

  private ForbiddenTunnels() {}

  public static boolean is(RecoveryException failure) {
    return failure.code() == Code.TUNNEL_REFUSED
        && FailedObservation.of(failure).reach() == FailedObservation.Reach.NOT_ASKED;
  }

  /** Throws the failure if it is one of them. For code that outwaits or rewords other failures. */
  public static void rethrow(RecoveryException failure) {
    if (is(failure)) {
      throw failure;
    }
  }

  /**
   * {@return why the way to the tunnel's host has failed} That says nothing about the target
   * either, but a new connection may work.
   */
  public static Optional<RecoveryException> findBreak(Tunnel tunnel) {
    return tunnel.lastFailure().filter(failure -> failure.code() != Code.TUNNEL_REFUSED);
  }

  /** {@return the refusal, if the last connection through the tunnel was forbidden} */
  public static Optional<Refusal> find(Tunnel tunnel) {
    return tunnel.lastFailure().flatMap(ForbiddenTunnels::find);
  }

  public static Optional<Refusal> find(RecoveryException failure) {
    return is(failure) ? Optional.of(FailedObservation.of(failure).why()) : Optional.empty();
  }

  /** {@return the refusal, if the host forbids a tunnel there} Nothing needs to listen there. */
  public static Optional<Refusal> probe(RemoteHost host, String address, int port) {
    try (Tunnel tunnel = host.tunnel(address, port)) {
      return probe(tunnel);
    }
  }

  /** Likewise. A server of HTTP or TLS answers the request at once, or hangs up. */
  public static Optional<Refusal> probe(Tunnel tunnel) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), tunnel.localPort())) {
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      return socket.getInputStream().read() < 0 ? find(tunnel) : Optional.empty();
    } catch (IOException e) {
      return find(tunnel);
    }
  }
}
