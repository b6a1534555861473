package io.clusterrecovery.internal.shared.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The address of a proxy, which may hold a password.
 *
 * @param setting the variable or field that has it
 * @param uri has no scheme and no host if the setting is no URL
 */
public record ProxyUrl(String setting, URI uri) {
  /** Never throws, because Java's message would quote the address. */
  public static ProxyUrl parse(String setting, String text) {
    try {
      return new ProxyUrl(setting, URI.create(text));
    } catch (IllegalArgumentException e) {
      return new ProxyUrl(setting, URI.create(""));
    }
  }

  /**
   * {@return the proxy for a server by {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code
   * NO_PROXY}}
   */
  public static Optional<ProxyUrl> forServer(URI server, Map<String, String> environment) {
    String name = "https".equalsIgnoreCase(server.getScheme()) ? "HTTPS_PROXY" : "HTTP_PROXY";
    String value = either(environment, name);
    return value.isEmpty() || new NoProxy(either(environment, "NO_PROXY")).covers(server)
        ? Optional.empty()
        : Optional.of(parse(name, value.contains("://") ? value : "http://" + value));
  }

  private static String either(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    return (value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value)
        .strip();
  }

  /** {@return host and port} Resolves the host's name. */
  public InetSocketAddress address(int usualPort) {
    return new InetSocketAddress(
        MasterIdentity.hostOf(uri),
        MasterIdentity.portOf(uri) > 0 ? MasterIdentity.portOf(uri) : usualPort);
  }

  public Optional<PasswordAuthentication> login() {
    return Optional.ofNullable(uri.getRawUserInfo())
        .map(user -> (user.contains(":") ? user : user + ":").split(":", 2))
        .map(parts ->
            new PasswordAuthentication(decoded(parts[0]), decoded(parts[1]).toCharArray()));
  }

  /** {@return the value of the header {@code Proxy-Authorization}} */
  public Optional<String> authorization() {
    return login()
        .map(login -> login.getUserName() + ":" + new String(login.getPassword()))
        .map(text -> "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
  }

  private static String decoded(String part) {
    return URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
  }

  @Override
  public String toString() {
    return setting;
  }
}
