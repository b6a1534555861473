package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Connects from a host to the peer ports of members, with the certificate and the authorities of
 * that host's own etcd. An open port proves little: each side must also accept the other. The key
 * stays in memory.
 */
public final class PeerHandshake {

  private final RemoteHost host;
  private final String authorityFile;
  private final String certificateFile;
  private final List<X509Certificate> authorities;
  private final PeerKey key;

  public enum Verdict {
    ACCEPTED,
    /** One side does not trust the other's certificate. */
    REJECTED,
    /**
     * The member has closed the connection after the handshake. etcd does that if the certificate
     * is not for the client's address ({@code checkCertSAN}, client/pkg/transport/listener_tls.go).
     */
    CLOSED,
    /**
     * The member's certificate is not for its peer URL, so the host's etcd would end the handshake.
     */
    WRONG_NAME,
    /** The host lacks a file that its etcd needs for the connection. */
    FILE_MISSING,
    /** The host forbids the tunnel, so nothing was tried. */
    NOT_ASKED,
    /** The member has not answered. */
    UNKNOWN
  }

  /** The result for one peer URL. Only a failure has the two sentences. */
  public record Result(Verdict verdict, String found, String cure) {}

  private PeerHandshake(
      RemoteHost host, String authorityFile, String certificateFile, String keyFile) {
    this.host = host;
    this.authorityFile = authorityFile;
    this.certificateFile = certificateFile;
    List<PemFile> files =
        new EtcdTls.HostFiles(host, authorityFile, certificateFile, keyFile)
            .read().stream().map(file -> PemFile.of(file.name(), file.content().array())).toList();
    this.authorities = files.get(0).certificates();
    this.key = PeerKey.of(files.get(1), files.get(2));
  }

  /**
   * {@return a result for each URL with TLS; none if the settings name no files that can be read}
   *
   * @param settings those of the host's etcd, by the names of their flags
   */
  public static List<Result> tryAll(
      RemoteHost host, Map<String, String> settings, List<URI> peerUrls) {
    String prefix = settings.containsKey("peer-client-cert-file") ? "peer-client-" : "peer-";
    List<String> files =
        Stream.of("peer-trusted-ca-file", prefix + "cert-file", prefix + "key-file")
            .map(flag -> settings.getOrDefault(flag, ""))
            .toList();
    List<URI> secured = peerUrls.stream().filter(Urls::isHttps).toList();
    if (secured.isEmpty() || !files.stream().allMatch(file -> file.startsWith("/"))) {
      return List.of();
    }
    try {
      return Concurrently.map(
          secured, new PeerHandshake(host, files.get(0), files.get(1), files.get(2))::tryTwice);
    } catch (RefusedException e) {
      if (e.code() == Code.ETCD_ACCESS_DENIED) {
        return missing(host, files);
      }
      throw e;
    }
  }

  /** If the host has none of the files, its etcd may see them in a container. */
  private static List<Result> missing(RemoteHost host, List<String> files) {
    List<String> missing = files.stream().filter(file -> host.read(file).isEmpty()).toList();
    return missing.isEmpty() || missing.equals(files)
        ? List.of()
        : List.of(
            new Result(
                Verdict.FILE_MISSING,
                "etcd's settings name %s, which does not exist.".formatted(missing.get(0)),
                "Put that file back."));
  }

  /** A member that is just stopping closes connections too. */
  private Result tryTwice(URI url) {
    Result first = connect(url);
    return first.verdict() == Verdict.CLOSED ? connect(url) : first;
  }

  private Result connect(URI url) {
    PeerConnection shown = PeerConnection.open(host, url, this::isTrusted, key);
    if (shown.forbidden().isPresent()) {
      Refusal why = shown.forbidden().get();
      return new Result(Verdict.NOT_ASKED, why.found(), why.next());
    }
    Optional<IOException> failure = shown.failure();
    if (shown.chain().isEmpty()
        || failure.filter(SocketTimeoutException.class::isInstance).isPresent()) {
      return new Result(Verdict.UNKNOWN, "", "");
    }
    if (!isTrusted(shown.chain())) {
      return rejected(
          "The certificate at %s is from the authority %s, which is not in %s."
              .formatted(url, issuer(shown.chain()), authorityFile));
    }
    Result result = failure.map(e -> failed(url, e)).orElse(new Result(Verdict.ACCEPTED, "", ""));
    return result.verdict() == Verdict.REJECTED
        ? result
        : checkName(url, shown.chain().get(0)).orElse(result);
  }

  private static Optional<Result> checkName(URI url, X509Certificate shown) {
    try {
      return Optional.of(PeerCertificate.of(shown))
          .filter(names -> !names.isAcceptedAt(url))
          .map(names ->
              new Result(
                  Verdict.WRONG_NAME,
                  "The peer certificate at %s is not valid for that host, only for %s."
                      .formatted(url, LogQuotes.clean(String.join(", ", names.names()))),
                  "This host's etcd cannot accept that. On %s, set --peer-cert-file to a certificate for that host."
                      .formatted(Urls.host(url))));
    } catch (CertificateException unreadableNames) {
      return Optional.empty();
    }
  }

  private Result failed(URI url, IOException failure) {
    Optional<String> alert = PeerConnection.alertIn(failure);
    if (alert.isPresent()) {
      return rejected(
          "The member at %s rejects the certificate %s, from the authority %s: %s."
              .formatted(url, certificateFile, issuer(key.chain()), alert.get()));
    }
    // Any other failure of TLS may be one between Java and etcd alone.
    return failure instanceof SSLException && !(failure.getCause() instanceof IOException)
        ? new Result(Verdict.UNKNOWN, "", "")
        : new Result(
            Verdict.CLOSED,
            "The member at %s closes the connection when it has seen the certificate %s."
                .formatted(url, certificateFile),
            "Give the host a peer certificate from the cluster's authority, for its own address or for a name that resolves to it.");
  }

  private static Result rejected(String found) {
    return new Result(
        Verdict.REJECTED,
        found,
        "Give the host the cluster's authority, and a valid peer certificate from that authority.");
  }

  private static String issuer(List<X509Certificate> chain) {
    return "'" + chain.get(0).getIssuerX500Principal().getName() + "'";
  }

  private boolean isTrusted(List<X509Certificate> chain) {
    return Certificates.isTrusted(chain, authorities);
  }
}
