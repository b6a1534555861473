package io.clusterrecovery.etcd.internal.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.client.PeerConnection;
import io.clusterrecovery.etcd.internal.client.PeerKey;
import io.clusterrecovery.etcd.internal.client.PemFile;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.Invalidity;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tries a component's certificates: against their keys, and against the server that has to accept
 * them. Keys of TLS stay in memory. The keys of authorities and of service accounts are never read.
 */
record CertificateTrial(RemoteHost host, Instant now) {
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final Pattern NODE_USER = Pattern.compile("CN=system:node:([\\w.-]+)");

  /**
   * Controller manager, scheduler and kubelet may all list these (Kubernetes,
   * plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go).
   */
  private static final String SERVICES = "/api/v1/namespaces/default/services";

  // RFC 5280, 4.2.1.12.
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  /** Each certificate's setting, with that of its key. */
  private static final List<List<String>> PAIRS =
      List.of(
          List.of("cert-file", "key-file"),
          List.of("peer-cert-file", "peer-key-file"),
          List.of("tls-cert-file", "tls-private-key-file"),
          List.of("etcd-certfile", "etcd-keyfile"),
          List.of("kubelet-client-certificate", "kubelet-client-key"),
          List.of("proxy-client-cert-file", "proxy-client-key-file"),
          List.of("client-certificate", "client-key"),
          List.of("client-certificate-data", "client-key-data"));

  List<Mismatch> tryPairs(ProgramSettings settings) {
    List<Mismatch> found = new ArrayList<>();
    for (List<String> pair : PAIRS) {
      settings.all().stream()
          .filter(one -> one.is(pair.get(0)))
          .forEach(certificate ->
              settings
                  .beside(certificate)
                  .find(pair.get(1))
                  .flatMap(key -> tryPair(settings, certificate, key))
                  .ifPresent(found::add));
    }
    return found;
  }

  /** {@return sentences about the certificates of etcd that its clients or peers may reject} */
  List<String> doubtRenewed(ProgramSettings settings) {
    return Stream.of("", "peer-")
        .flatMap(side ->
            settings
                .find(side + "cert-file")
                .flatMap(setting ->
                    unlessInvalid(() ->
                        read(settings, setting)
                            .flatMap(file -> findFlaw(file.certificates(), side, settings))
                            .map(flaw ->
                                new Mismatch(
                                    "After a renewal, %s %s.".formatted(named(setting), flaw),
                                    ""))))
                .stream())
        .map(Mismatch::found)
        .toList();
  }

  private Optional<String> findFlaw(
      List<X509Certificate> chain, String side, ProgramSettings settings) {
    boolean peer = !side.isEmpty();
    if (settings
        .find(side + "trusted-ca-file")
        .flatMap(one -> read(settings, one))
        .filter(authority -> !Certificates.isTrusted(chain, authority.certificates()))
        .isPresent()) {
      return Optional.of("is not from the authority that etcd trusts");
    }
    X509Certificate own = chain.get(0);
    Optional<Invalidity> invalid = Invalidity.of(own, now);
    if (invalid.isPresent()) {
      return invalid.map(Invalidity::words);
    }
    try {
      List<String> uses = own.getExtendedKeyUsage();
      if (uses != null
          && !(uses.contains(SERVER_AUTH)
              && (uses.contains(CLIENT_AUTH)
                  || !peer
                  || settings.find("peer-client-cert-file").isPresent()))) {
        return Optional.of(
            "lacks the key usage " + (uses.contains(SERVER_AUTH) ? "clientAuth" : "serverAuth"));
      }
      PeerCertificate names = PeerCertificate.of(own);
      return settings.find(peer ? "initial-advertise-peer-urls" : "advertise-client-urls").stream()
          .flatMap(urls -> AddressRules.urls(urls).stream())
          .filter(url -> Urls.isHttps(url) && !names.isAcceptedAt(url))
          .map(url -> "is not for " + Urls.host(url))
          .findFirst();
    } catch (CertificateException e) {
      return Optional.of("has extensions that cannot be read");
    }
  }

  private Optional<Mismatch> tryPair(
      ProgramSettings settings, ProgramSetting certificate, ProgramSetting key) {
    return unlessInvalid(() ->
        read(settings, certificate, key)
            .filter(pair -> !pair.isPair())
            .map(pair ->
                new Mismatch(
                    "The certificate %s, for '%s', does not belong to the key %s."
                        .formatted(
                            named(certificate),
                            pair.chain().get(0).getSubjectX500Principal().getName(),
                            named(key)),
                    "Put the right certificate or key back.")));
  }

  /**
   * Connects as the client does. A server that does not answer is no mismatch.
   *
   * @param server the settings of the same kind of server on this host
   */
  Optional<Mismatch> tryLogin(ClientSettings client, URI url, Optional<ProgramSettings> server) {
    return unlessInvalid(() ->
        Urls.isHttps(url)
            ? client
                .authority()
                .flatMap(setting -> read(client.settings(), setting))
                .flatMap(authority -> logIn(client, url, authority, server))
            : Optional.empty());
  }

  /** {@return the fault, if the API server knows a client's user, and denies it what it needs} */
  Optional<Mismatch> tryRights(ClientSettings client, URI url) {
    return unlessInvalid(() -> {
      Optional<PeerKey> key = keyOf(client);
      String user =
          key.map(pair ->
                  "'"
                      + LogQuotes.clean(pair.chain().get(0).getSubjectX500Principal().getName())
                      + "'")
              .orElse("the user of its token");
      return client
          .authority()
          .filter(_ -> Urls.isHttps(url) && (key.isPresent() || client.token().isPresent()))
          .flatMap(setting -> read(client.settings(), setting))
          .filter(authority ->
              connect(client, url.resolve(SERVICES), authority, key).status() == FORBIDDEN)
          .map(_ ->
              new Mismatch(
                  "%s logs in at %s as %s, who may not list Services (status 403)."
                      .formatted(client.program(), url, user),
                  "Give %s a kubeconfig with its own user. Or, if the user is right, restart an API server, which puts Kubernetes' own roles and bindings back."
                      .formatted(client.program())));
    });
  }

  /**
   * {@return the fault, if a kubelet's certificate is for another Node than it calls itself} A
   * cloud provider inside the kubelet chooses the name itself ({@code getNodeName} in Kubernetes'
   * cmd/kubelet/app/server.go).
   */
  Optional<Mismatch> tryNodeName(ClientSettings client, ProgramSettings kubelet, String hostName) {
    String own =
        kubelet
            .find("hostname-override")
            .map(ProgramSetting::value)
            .orElse(hostName)
            .toLowerCase(Locale.ROOT);
    if (own.isEmpty()
        || kubelet
            .find("cloud-provider")
            .filter(one -> !one.value().equals("external"))
            .isPresent()) {
      return Optional.empty();
    }
    return unlessInvalid(() ->
        keyOf(client)
            .flatMap(key ->
                NODE_USER
                    .matcher(key.chain().get(0).getSubjectX500Principal().getName())
                    .results()
                    .findFirst())
            .map(user -> user.group(1))
            .filter(node -> !node.equals(own))
            .map(node ->
                new Mismatch(
                    "The kubelet calls itself %s, and its certificate is for the Node %s."
                        .formatted(LogQuotes.clean(own), node),
                    "Give the host its old name back. Or give the kubelet --hostname-override=%s."
                        .formatted(node))));
  }

  private Optional<PeerKey> keyOf(ClientSettings client) {
    return client
        .certificate()
        .flatMap(certificate ->
            client.key().flatMap(secret -> read(client.settings(), certificate, secret)));
  }

  private PeerConnection connect(
      ClientSettings client, URI url, PemFile authority, Optional<PeerKey> key) {
    List<X509Certificate> trusted = authority.certificates();
    return PeerConnection.open(
        host,
        url,
        chain -> Certificates.isTrusted(chain, trusted),
        client.token().map(ProgramSetting::value),
        key.stream().toArray(PeerKey[]::new));
  }

  private Optional<Mismatch> logIn(
      ClientSettings client, URI url, PemFile authority, Optional<ProgramSettings> server) {
    Optional<PeerKey> key = keyOf(client);
    PeerConnection shown = connect(client, url, authority, key);
    if (shown.chain().isEmpty()) {
      return Optional.empty();
    }
    // The SDK names no server in its handshake, so a server with several certificates may show
    // another.
    boolean several =
        server
            .filter(own -> own.find("tls-sni-cert-key", "openshift-config").isPresent())
            .isPresent();
    Optional<String> distrust = distrust(client, url, shown.chain(), authority);
    if (distrust.isPresent()) {
      return several
          ? Optional.empty()
          : distrust.map(why ->
              new Mismatch(
                  why + serverHas(server, "tls-cert-file", "cert-file"),
                  "Put the right certificate or authority back."));
    }
    boolean rejected =
        shown.status() == UNAUTHORIZED
            || shown.failure().flatMap(PeerConnection::alertIn).isPresent();
    if (rejected && key.isEmpty()) {
      return client
          .token()
          .map(token ->
              new Mismatch(
                  "%s rejects the token in %s.".formatted(url, token.file()),
                  "Give %s a kubeconfig with a valid login.".formatted(client.program())));
    }
    return rejected
        ? key.map(pair -> pair.chain().get(0))
            .map(own ->
                new Mismatch(
                    "%s rejects the certificate of %s, %s, from the authority '%s'.%s"
                        .formatted(
                            url,
                            client.program(),
                            named(client.certificate().orElseThrow()),
                            own.getIssuerX500Principal().getName(),
                            Invalidity.of(own, now)
                                .map(why -> " It %s.".formatted(why.words()))
                                .orElseGet(
                                    () -> serverHas(server, "client-ca-file", "trusted-ca-file"))),
                    Invalidity.of(own, now)
                        .map(Invalidity::cure)
                        .orElse(
                            "Give the client a certificate from the server's authority, or the server the authority that has issued this one.")))
        : Optional.empty();
  }

  private static Optional<String> distrust(
      ClientSettings client, URI url, List<X509Certificate> chain, PemFile authority) {
    if (!Certificates.isTrusted(chain, authority.certificates())) {
      return Optional.of(
          "%s does not trust the certificate at %s: its authority '%s' is not in %s."
              .formatted(
                  client.program(),
                  url,
                  chain.get(0).getIssuerX500Principal().getName(),
                  authority.name()));
    }
    String name =
        client.settings().find("tls-server-name").map(ProgramSetting::value).orElse(Urls.host(url));
    try {
      PeerCertificate certificate = PeerCertificate.of(chain.get(0));
      return certificate.isFor(name)
          ? Optional.empty()
          : Optional.of(
              "%s names %s, and the certificate there is only for %s."
                  .formatted(
                      client.naming(), url, LogQuotes.clean(certificate.names().toString())));
    } catch (CertificateException unreadableNames) {
      return Optional.empty();
    }
  }

  private static String serverHas(Optional<ProgramSettings> server, String... flags) {
    return server
        .flatMap(own ->
            own.find(flags)
                .map(setting ->
                    " On this host, %s has %s.".formatted(own.invocation().name(), named(setting))))
        .orElse("");
  }

  private static Optional<Mismatch> unlessInvalid(Supplier<Optional<Mismatch>> trial) {
    try {
      return trial.get();
    } catch (RefusedException e) {
      if (e.code() != Code.ETCD_ACCESS_DENIED) {
        throw e;
      }
      return Optional.of(new Mismatch(e.found(), "Put the right file back."));
    }
  }

  private Optional<PeerKey> read(
      ProgramSettings settings, ProgramSetting certificate, ProgramSetting key) {
    return read(settings, certificate)
        .flatMap(shown -> read(settings, key).map(secret -> PeerKey.of(shown, secret)));
  }

  private Optional<PemFile> read(ProgramSettings settings, ProgramSetting setting) {
    Optional<byte[]> content =
        isEmbedded(setting)
            ? Optional.of(decode(setting.value()))
            : settings
                .invocation()
                .read(host, setting.value())
                .filter(file -> file.failure().isEmpty())
                .map(file -> file.text().getBytes(UTF_8));
    return content.map(bytes -> PemFile.of(named(setting), bytes));
  }

  private static byte[] decode(String base64) {
    try {
      return Base64.getMimeDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }

  private static boolean isEmbedded(ProgramSetting setting) {
    return setting.name().endsWith("-data");
  }

  private static String named(ProgramSetting setting) {
    return "%s (%s)"
        .formatted(isEmbedded(setting) ? setting.file() : setting.value(), setting.name());
  }
}
