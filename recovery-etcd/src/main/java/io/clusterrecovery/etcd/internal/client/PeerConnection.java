package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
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
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The result of one TLS connection from a host to a peer port, or to another server of the control
 * plane.
 *
 * @param chain the member's certificates; empty if it has shown none
 * @param failure the failure on the connection itself
 * @param status that of the answer in HTTP; 0 without one
 * @param why any failure in words, also that of the tunnel
 * @param forbidden the refusal of the tunnel, if the host has not let the SDK try
 */
public record PeerConnection(
    List<X509Certificate> chain,
    Optional<IOException> failure,
    int status,
    String why,
    Optional<Refusal> forbidden) {
  /** The alerts by which Go's TLS rejects a client (crypto/tls/handshake_server.go). */
  private static final Pattern ALERT =
      Pattern.compile("fatal alert: (\\w*certificate\\w*|unknown_ca|decrypt_error)");

  private static final int LIMIT_MILLIS = 3000;

  /** Each peer port serves this path (etcd's server/etcdserver/api/etcdhttp/peer.go). */
  private static final String USUAL_PATH = "/version";

  private static final int STATUS_END = "HTTP/1.0 200".length();

  /** Connects. Ends the handshake, and sends nothing, if the member's chain is not trusted. */
  public static PeerConnection open(
      RemoteHost host, URI url, Predicate<List<X509Certificate>> trusted, KeyManager... keys) {
    return open(host, url, trusted, Optional.empty(), keys);
  }

  /** Likewise with a bearer token. One that no header can carry is left out. */
  public static PeerConnection open(
      RemoteHost host,
      URI url,
      Predicate<List<X509Certificate>> trusted,
      Optional<String> token,
      KeyManager... keys) {
    String headers =
        token
            .filter(text -> text.matches("\\p{Graph}+"))
            .map("Authorization: Bearer %s\r\n"::formatted)
            .orElse("");
    ShownChain shown = new ShownChain(trusted);
    try (Tunnel tunnel = host.tunnel(Urls.host(url), Urls.port(url))) {
      try {
        String path = url.getRawPath().length() > 1 ? url.getRawPath() : USUAL_PATH;
        int status = request(tunnel, "GET " + path + " HTTP/1.0\r\n" + headers, shown, keys);
        return new PeerConnection(shown.chain, Optional.empty(), status, "", Optional.empty());
      } catch (IOException e) {
        String why =
            tunnel.lastFailure().map(RecoveryException::found).orElseGet(() -> FailureText.of(e));
        return new PeerConnection(
            shown.chain, Optional.of(e), 0, why, ForbiddenTunnels.find(tunnel));
      }
    } catch (GeneralSecurityException e) {
      return new PeerConnection(
          List.of(), Optional.empty(), 0, FailureText.of(e), Optional.empty());
    } catch (RecoveryException e) {
      return new PeerConnection(
          List.of(), Optional.empty(), 0, e.found(), ForbiddenTunnels.find(e));
    }
  }

  /** {@return the alert by which a server has rejected the client's certificate} */
  public static Optional<String> alertIn(IOException failure) {
    return ALERT
        .matcher(FailureText.of(failure))
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }

  /** With TLS 1.3, a client learns of its rejection only when it reads (RFC 8446, 4.4.2.4). */
  private static int request(Tunnel tunnel, String head, ShownChain shown, KeyManager[] keys)
      throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, new TrustManager[] {shown}, null);
    try (Socket socket = context.getSocketFactory().createSocket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), tunnel.localPort()),
          LIMIT_MILLIS);
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.getOutputStream().write((head + "\r\n").getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readNBytes(STATUS_END), US_ASCII);
      if (answer.isEmpty()) {
        throw new EOFException();
      }
      return answer.matches("HTTP/... \\d{3}")
          ? Integer.parseInt(answer.substring(STATUS_END - 3))
          : 0;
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
