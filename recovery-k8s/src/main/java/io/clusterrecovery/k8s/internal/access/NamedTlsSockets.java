package io.clusterrecovery.k8s.internal.access;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Asks a server for the certificate of a name. An API server with several certificates chooses by
 * this name.
 */
public final class NamedTlsSockets extends SSLSocketFactory {
  private final SSLSocketFactory sockets;
  private final String name;

  /**
   * Takes what makes the connections.
   *
   * @param name as {@code tls-server-name} has it; if empty, that of the server's address
   */
  public NamedTlsSockets(SSLSocketFactory sockets, String name) {
    this.sockets = sockets;
    this.name = name;
  }

  @Override
  public Socket createSocket(Socket below, String host, int port, boolean closeBelow)
      throws IOException {
    String asked = name.isEmpty() ? host : name;
    Socket socket = sockets.createSocket(below, asked, port, closeBelow);
    if (socket instanceof SSLSocket tls && withoutDot(asked)) {
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setServerNames(List.of(new SNIHostName(asked)));
      tls.setSSLParameters(parameters);
    }
    return socket;
  }

  /**
   * Whether Java would not send the name (JDK, {@code sun.security.ssl.Utilities}). kubectl does,
   * and OpenShift has certificates for {@code localhost} and {@code localhost-recovery}.
   */
  private static boolean withoutDot(String name) {
    return name.matches("[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?");
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return sockets.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return sockets.getSupportedCipherSuites();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return sockets.createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return sockets.createSocket(host, port, local, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return sockets.createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return sockets.createSocket(host, port, local, localPort);
  }
}
