package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real TLS server on loopback stands in for the peer at 192.0.2.2. */
class PeerHandshakeTest {
  private static final Map<String, String> SETTINGS =
      Map.of("peer-trusted-ca-file", "/ca", "peer-cert-file", "/crt", "peer-key-file", "/key");

  @ParameterizedTest
  @CsvSource({
    "true, 192.0.2.2, ACCEPTED",
    "true, 192.0.2.3, WRONG_NAME",
    "false, 192.0.2.2, REJECTED"
  })
  void tryAll_byThePeersCertificate_givesTheVerdict(
      boolean trusted, String address, PeerHandshake.Verdict verdict) throws Exception {
    CertificateAuthority authority = CertificateAuthority.create("etcd");
    CertificateAuthority issuer = trusted ? authority : CertificateAuthority.create("other");
    KeyAndCertificate own = authority.issue("own", List.of(), List.of("192.0.2.1"));

    try (ServerSocket peer = serve(issuer.issue("peer", List.of(), List.of(address)), authority);
        FakeHost host = FakeHost.named("own")) {
      host.file("/ca", authority.certificate())
          .file("/crt", own.certificate())
          .file("/key", own.key())
          .listens("192.0.2.2", 2380, peer.getLocalPort());

      assertThat(
              PeerHandshake.tryAll(host, SETTINGS, List.of(URI.create("https://192.0.2.2:2380"))))
          .extracting(PeerHandshake.Result::verdict)
          .containsExactly(verdict);
    }
  }

  /** Anybody can append the cluster's authority to a certificate, so that must prove nothing. */
  private static ServerSocket serve(KeyAndCertificate shown, CertificateAuthority appended)
      throws IOException, GeneralSecurityException {
    PeerKey key =
        PeerKey.of(
            PemFile.of(
                "certificate", (shown.certificate() + appended.certificate()).getBytes(UTF_8)),
            PemFile.of("key", shown.key().getBytes(UTF_8)));
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(new KeyManager[] {key}, null, null);
    ServerSocket server =
        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
    DaemonThreads.start("peer", () -> answer(server));
    return server;
  }

  private static void answer(ServerSocket server) {
    try (Socket client = server.accept()) {
      client.getOutputStream().write("HTTP/1.0 200 OK\r\n\r\n".getBytes(UTF_8));
      client.getInputStream().readAllBytes();
    } catch (IOException e) {
      // A client that does not trust the certificate ends the handshake.
    }
  }
}
