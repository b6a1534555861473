package io.clusterrecovery.etcd.internal;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;

/** Reads the parts of the URLs that etcd uses. */
public final class Urls {

  private Urls() {}

  public static URI requireWithPort(URI url) {
    boolean known = isHttps(url) || "http".equals(url.getScheme());
    if (!known || host(url).isEmpty() || port(url) <= 0 || !isBare(url)) {
      throw new IllegalArgumentException(
          "not a URL of etcd, which has the form https://HOST:PORT or http://HOST:PORT: '"
              + url
              + "'");
    }
    return url;
  }

  /** etcd refuses a peer URL with a path, and lists none with a slash at its end. */
  private static boolean isBare(URI url) {
    boolean path = url.getRawPath() != null && !url.getRawPath().isEmpty();
    return !path && url.getRawQuery() == null && url.getRawFragment() == null;
  }

  /** {@return whether each host means itself by this URL} */
  public static boolean isLoopback(URI url) {
    return IpAddresses.isLoopback(host(url));
  }

  public static boolean isHttps(URI url) {
    return "https".equals(url.getScheme());
  }

  /** {@return the host; empty for a URL with a login, which etcd does not take} */
  public static String host(URI url) {
    return String.valueOf(url.getRawAuthority()).contains("@") ? "" : MasterIdentity.hostOf(url);
  }

  /** {@return a URL with this host, and the scheme and port of another} */
  public static URI at(String host, URI like) {
    return URI.create(
        "%s://%s:%s".formatted(like.getScheme(), IpAddresses.bracketed(host), port(like)));
  }

  public static int port(URI url) {
    return MasterIdentity.portOf(url);
  }
}
