package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.etcd.internal.Urls;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The result of one TLS connection from a host to a peer port.
 *
 * @param chain the member's certificates; empty if it has shown none
 * @param failure the failure on the connection itself
 * @param why any failure in words, also that of the tunnel
 */
public record PeerConnection(
    List<X509Certificate> chain, Optional<IOException> failure, String why) {
  private static final int LIMIT_MILLIS = 3000;

  /** Each peer port serves this path (etcd's server/etcdserver/api/etcdhttp/peer.go). */
  private static final byte[] REQUEST = "GET /version HTTP/1.0\r\n\r\n".getBytes(US_ASCII);

  /** Connects. Ends the handshake, and sends nothing, if the member's chain is not trusted. */
  public static PeerConnection open(
      RemoteHost host, URI url, Predicate<List<X509Certificate>> trusted, KeyManager... keys) {
    ShownChain shown = new ShownChain(trusted);
    try (Tunnel tunnel = host.tunnel(Urls.host(url), Urls.port(url))) {
      Optional<IOException> failure = request(tunnel, shown, keys);
      String why =
          tunnel
              .lastFailure()
              .map(RecoveryException::found)
              .or(() -> failure.map(FailureText::of))
              .orElse("");
      return new PeerConnection(shown.chain, failure, why);
    } catch (GeneralSecurityException e) {
      return new PeerConnection(List.of(), Optional.empty(), FailureText.of(e));
    } catch (RecoveryException e) {
      return new PeerConnection(List.of(), Optional.empty(), e.found());
    }
  }

  /** With TLS 1.3, a client learns of its rejection only when it reads (RFC 8446, 4.4.2.4). */
  private static Optional<IOException> request(Tunnel tunnel, ShownChain shown, KeyManager[] keys)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, new TrustManager[] {shown}, null);
    try (Socket socket = context.getSocketFactory().createSocket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), tunnel.localPort()),
          LIMIT_MILLIS);
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.getOutputStream().write(REQUEST);
      return socket.getInputStream().read() < 0
          ? Optional.of(new EOFException())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }

  /** Keeps the member's certificates, and ends the handshake if the host does not trust them. */
  private static final class ShownChain implements X509TrustManager {
    private final Predicate<List<X509Certificate>> trusted;
    private List<X509Certificate> chain = List.of();

    ShownChain(Predicate<List<X509Certificate>> trusted) {
      this.trusted = trusted;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] shown, String type)
        throws CertificateException {
      chain = List.of(shown);
      if (!trusted.test(chain)) {
        throw new CertificateException("unknown authority");
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] shown, String type)
        throws CertificateException {
      throw new CertificateException("no client is served");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
