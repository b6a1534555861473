package io.clusterrecovery.etcd.internal.status;

import static io.clusterrecovery.internal.shared.net.IpAddresses.isLoopback;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The way in which a client on a member's own host reaches its etcd, by etcd's settings. */
public record LocalClient(Map<String, String> settings) {

  /** {@return the URL that etcd tells its clients, or else one that it listens on} */
  public Optional<URI> url() {
    return Stream.of("advertise-client-urls", "listen-client-urls")
        .flatMap(flag -> urls(flag).stream())
        .findFirst();
  }

  /**
   * {@return the address at which etcd listens on a port} That is the usual one, unless the
   * settings rule it out. They may be copied from another host, so only an address of this host
   * takes its place.
   */
  public String listenAddress(String usual, int port, Predicate<String> isOwn) {
    List<String> listed =
        urls("listen-client-urls").stream()
            .filter(url -> Urls.port(url) == port)
            .map(Urls::host)
            .toList();
    if (listed.stream().anyMatch(address -> mayCover(address, usual))) {
      return usual;
    }
    // A certificate is more likely to name the host's address than the loopback address.
    return listed.stream()
        .sorted(Comparator.comparing(IpAddresses::isLoopback))
        .filter(address -> isLoopback(address) || isOwn.test(address))
        .findFirst()
        .orElse(usual);
  }

  /**
   * {@return whether these settings prove that other hosts cannot reach the member at a peer URL}
   */
  public boolean rulesOutPeerUrl(URI url) {
    List<URI> advertised = urls("initial-advertise-peer-urls");
    if (advertised.contains(url) || advertised.stream().allMatch(Urls::isLoopback)) {
      return false;
    }
    return Urls.isLoopback(url)
        || (!listensForPeersAt(url) && advertised.stream().allMatch(this::listensForPeersAt));
  }

  private boolean listensForPeersAt(URI url) {
    return urls("listen-peer-urls").stream()
        .anyMatch(own ->
            Urls.port(own) == Urls.port(url)
                && Urls.isHttps(own) == Urls.isHttps(url)
                && mayCover(Urls.host(own), Urls.host(url)));
  }

  private static boolean mayCover(String listed, String address) {
    Optional<InetAddress> bound = parseAddress(listed);
    Optional<InetAddress> wanted = parseAddress(address);
    return bound.isEmpty()
        || bound.get().isAnyLocalAddress()
        || (wanted.isEmpty() ? !isLoopback(listed) : bound.equals(wanted));
  }

  private static Optional<InetAddress> parseAddress(String host) {
    return IpAddresses.parseHost(host.equals("localhost") ? "127.0.0.1" : host);
  }

  public List<URI> urls(String flag) {
    return parse(settings.getOrDefault(flag, ""));
  }

  /** {@return the URLs in a list with commas; other entries are left out} */
  public static List<URI> parse(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).flatMap(LocalClient::url).toList();
  }

  private static Stream<URI> url(String text) {
    try {
      return Stream.of(Urls.requireWithPort(URI.create(text)));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }

  /**
   * {@return the files of authority, certificate and key; empty without TLS} A peer's certificate
   * is valid for a client, since members call each other. It fits if one authority signs both.
   */
  public List<String> tls() {
    String ca = settings.getOrDefault("trusted-ca-file", settings.get("peer-trusted-ca-file"));
    String prefix =
        settings.containsKey("peer-cert-file")
                && Objects.equals(ca, settings.get("peer-trusted-ca-file"))
            ? "peer-"
            : "";
    List<String> files =
        Stream.of(ca, settings.get(prefix + "cert-file"), settings.get(prefix + "key-file"))
            .filter(Objects::nonNull)
            .toList();
    return files.size() == 3 ? files : List.of();
  }

  /** {@return the way to that etcd from this machine; empty if the settings do not give one} */
  public Optional<EtcdCluster> through(RemoteHost host, Duration callLimit) {
    return through(host, url(), tls(), callLimit);
  }

  /** Likewise, with these files of authority, certificate and key. */
  public static Optional<EtcdCluster> through(
      RemoteHost host, Optional<URI> clientUrl, List<String> tls, Duration callLimit) {
    return clientUrl
        .filter(url -> !Urls.isHttps(url) || !tls.isEmpty())
        .map(url -> {
          EtcdCluster.Builder etcd = EtcdCluster.at(url).through(host).callLimit(callLimit);
          return (Urls.isHttps(url) ? etcd.tlsFrom(host, tls.get(0), tls.get(1), tls.get(2)) : etcd)
              .build();
        });
  }

  /** {@return a call of etcdctl there} Before 3.4, it speaks version 2 of the API by default. */
  public List<String> etcdctl(String program, String... arguments) {
    List<String> words = new ArrayList<>(List.of("env", "ETCDCTL_API=3", program));
    url().ifPresent(url -> words.add("--endpoints=" + url));
    List<String> tls = tls();
    if (!tls.isEmpty()) {
      words.addAll(
          List.of("--cacert=" + tls.get(0), "--cert=" + tls.get(1), "--key=" + tls.get(2)));
    }
    words.addAll(List.of(arguments));
    return words;
  }
}
