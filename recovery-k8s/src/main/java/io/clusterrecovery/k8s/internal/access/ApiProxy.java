package io.clusterrecovery.k8s.internal.access;

import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.net.ProxyUrl;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.OkHttpClient;

/**
 * Sends calls through the proxy that kubectl would use: the cluster's {@code proxy-url}, otherwise
 * that of the environment.
 */
final class ApiProxy {
  private static final String AUTHORIZATION = "Proxy-Authorization";
  private static final int SOCKS = 1080;
  private static final int HTTP = 80;

  private ApiProxy() {}

  /**
   * Sets the proxy, if there is one. Otherwise the settings of the virtual machine count.
   *
   * @param url the field {@code proxy-url}, or ""
   * @throws IOException if the SDK cannot use such a proxy
   */
  static void set(
      OkHttpClient.Builder http, String url, URI server, Map<String, String> environment)
      throws IOException {
    Optional<ProxyUrl> proxy =
        url.isEmpty()
            ? ProxyUrl.forServer(server, environment)
            : Optional.of(ProxyUrl.parse("proxy-url", url));
    if (proxy.isPresent()) {
      use(http, proxy.get());
    }
  }

  private static void use(OkHttpClient.Builder http, ProxyUrl url) throws IOException {
    URI proxy = url.uri();
    String field = url.setting();
    boolean socks = List.of("socks5", "socks5h").contains(String.valueOf(proxy.getScheme()));
    String user = proxy.getRawUserInfo();
    boolean known = socks || "http".equals(proxy.getScheme());
    if (!known || MasterIdentity.hostOf(proxy).isEmpty()) {
      throw new IOException(field + " must begin with http:// or socks5:// and name a host");
    }
    if (socks && user != null) {
      throw new IOException(field + " names a user for a SOCKS proxy, which is not supported");
    }
    Proxy.Type type = socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP;
    http.proxy(new Proxy(type, url.address(socks ? SOCKS : HTTP)));
    if (user != null) {
      String basic = url.authorization().orElseThrow();
      http.proxyAuthenticator((route, response) ->
          response.request().header(AUTHORIZATION) != null
              ? null
              : response.request().newBuilder().header(AUTHORIZATION, basic).build());
    }
  }
}
