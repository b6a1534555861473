package io.clusterrecovery.k8s.internal.api;

import io.clusterrecovery.Tunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.SocketFactory;
import okhttp3.OkHttpClient;

/** Makes sockets that connect to a tunnel, whatever they are told to connect to. */
public final class TunnelSockets extends SocketFactory {
  private final Tunnel tunnel;

  public TunnelSockets(Tunnel tunnel) {
    this.tunnel = tunnel;
  }

  /** {@return the tunnel that a client's calls go through} */
  public static Optional<Tunnel> tunnelOf(OkHttpClient client) {
    return client.socketFactory() instanceof TunnelSockets sockets
        ? Optional.of(sockets.tunnel)
        : Optional.empty();
  }

  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public void connect(SocketAddress asked) throws IOException {
        super.connect(tunnel());
      }

      @Override
      public void connect(SocketAddress asked, int timeout) throws IOException {
        super.connect(tunnel(), timeout);
      }
    };
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return connected();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return connected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return connected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return connected();
  }

  private Socket connected() throws IOException {
    Socket socket = createSocket();
    socket.connect(tunnel());
    return socket;
  }

  private SocketAddress tunnel() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), tunnel.localPort());
  }
}
