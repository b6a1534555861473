package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.etcd.internal.Urls;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Client URLs as people give them to etcdctl, made those that etcd's members name. */
public final class ClientUrls {
  private static final int PORT = 2379;
  private static final Set<String> SCHEMES = Set.of("http", "https");

  private ClientUrls() {}

  /**
   * {@return the URLs in a text such as the value of {@code ETCDCTL_ENDPOINTS}}
   *
   * @throws IllegalArgumentException if there is none, or one is not a URL of etcd
   */
  public static List<URI> listed(String text) {
    List<URI> urls =
        Arrays.stream(text.split(",", -1))
            .map(String::strip)
            .filter(each -> !each.isEmpty())
            .map(ClientUrls::parsed)
            .toList();
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("at least one endpoint is needed");
    }
    return urls;
  }

  private static URI parsed(String text) {
    try {
      return clean(URI.create(text.contains("://") ? text : "//" + text));
    } catch (IllegalArgumentException e) {
      throw wrong(text);
    }
  }

  /**
   * {@return the URL in lower case, with a port, and without a slash at its end} It has no scheme
   * if none was given.
   *
   * @throws IllegalArgumentException if it is not a URL of etcd
   */
  public static URI clean(URI given) {
    URI url = given.isOpaque() ? URI.create("//" + given) : given;
    String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT) + ":";
    String host = Urls.host(url).toLowerCase(Locale.ROOT);
    String path = url.getRawPath() == null ? "" : url.getRawPath();
    if (!(scheme.isEmpty() || SCHEMES.contains(scheme.replace(":", "")))
        || host.isEmpty()
        || Urls.port(url) == 0
        || !Set.of("", "/").contains(path)
        || url.getRawQuery() != null
        || url.getRawFragment() != null) {
      throw wrong(given.toString());
    }
    int port = Urls.port(url) < 0 ? PORT : Urls.port(url);
    return URI.create(
        "%s//%s:%s".formatted(scheme, host.contains(":") ? "[" + host + "]" : host, port));
  }

  /** {@return the URL with a scheme} As with etcdctl, the certificates decide where it has none. */
  public static URI withScheme(URI url, boolean certificates) {
    return url.getScheme() == null ? URI.create((certificates ? "https:" : "http:") + url) : url;
  }

  /** A user name or password in the URL is not repeated. */
  private static IllegalArgumentException wrong(String given) {
    return new IllegalArgumentException(
        "not an endpoint of etcd, which has the form https://HOST:PORT or http://HOST:PORT: '"
            + given.replaceFirst("(^|//)[^/]*@", "$1…@")
            + "'");
  }
}
