package io.clusterrecovery.etcd.internal.health;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.Urls;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** How a client on a member's own host reaches its etcd, by etcd's settings. */
public record LocalClient(Map<String, String> settings) {

  /** {@return the URL that etcd tells its clients, or else one that it listens on} */
  public Optional<URI> url() {
    return Stream.of("advertise-client-urls", "listen-client-urls")
        .flatMap(flag -> urls(flag).stream())
        .findFirst();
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
        .map(
            url -> {
              EtcdCluster.Builder etcd = EtcdCluster.at(url).through(host).callLimit(callLimit);
              return (Urls.isHttps(url)
                      ? etcd.tlsFrom(host, tls.get(0), tls.get(1), tls.get(2))
                      : etcd)
                  .build();
            });
  }

  /** {@return a call of etcdctl there} */
  public List<String> etcdctl(String program, String... arguments) {
    List<String> words = new ArrayList<>(List.of(program));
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
