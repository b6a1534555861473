package io.clusterrecovery.k8s.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * Makes a client that does as kubectl does with a kubeconfig. The library reads tokens and runs
 * plugins only when it makes the client, and calls anonymously if that fails: here they are read
 * for each call. Client certificates, passwords and login providers are left to the library.
 */
final class KubeconfigClient {
  private static final String AUTHORITY = "certificate-authority";
  private static final String CERTIFICATE = "client-certificate";
  private static final String KEY = "client-key";

  private final KubeConfig config;
  private final KubeFields cluster;
  private final KubeFields user;

  /** Takes a kubeconfig in the context that is to be used; the kubeconfig is changed. */
  KubeconfigClient(KubeConfig config, KubeFields cluster, KubeFields user) {
    this.config = config;
    this.cluster = cluster;
    this.user = user;
  }

  /**
   * {@return the client}
   *
   * @throws IOException if a field cannot be used; the message names the field
   */
  ApiClient build(Map<String, String> environment, boolean proxied) throws IOException {
    List<Interceptor> impersonation = Impersonation.of(user);
    if (!cluster.has("server")) {
      throw new IOException(
          "the cluster of context %s has no server".formatted(config.getCurrentContext()));
    }
    requireWholeLogin();
    requireSmall(cluster, AUTHORITY);
    requireSmall(user, CERTIFICATE);
    requireSmall(user, KEY);
    @Nullable TokenSource tokens = tokens();
    user.map().keySet().removeAll(List.of("token", "tokenFile", "exec"));
    ApiClient client = buildWithLibrary();
    if (HttpUrl.parse(client.getBasePath()) == null) {
      throw new IOException(
          "the server of context %s is not a valid URL".formatted(config.getCurrentContext()));
    }
    OkHttpClient made = client.getHttpClient();
    OkHttpClient.Builder http = made.newBuilder();
    NamedTlsSockets sockets =
        new NamedTlsSockets(made.sslSocketFactory(), cluster.text("tls-server-name"));
    http.sslSocketFactory(sockets, requireNonNull(made.x509TrustManager()));
    if (tokens != null) {
      http.addInterceptor(new BearerToken(tokens));
    }
    impersonation.forEach(http::addInterceptor);
    if (proxied) {
      ApiProxy.set(http, cluster.text("proxy-url"), URI.create(client.getBasePath()), environment);
    }
    return client.setHttpClient(http.build());
  }

  /** The library's failures name no field. */
  private ApiClient buildWithLibrary() throws IOException {
    try {
      return ClientBuilder.kubeconfig(config).build();
    } catch (IOException | RuntimeException e) {
      requirePem(cluster, AUTHORITY, "CERTIFICATE");
      requirePem(user, CERTIFICATE, "CERTIFICATE");
      requirePem(user, KEY, "PRIVATE KEY");
      throw e;
    }
  }

  private void requirePem(KubeFields fields, String field, String type) throws IOException {
    boolean embedded = fields.has(field + "-data");
    if (!embedded && !fields.has(field)) {
      return;
    }
    // The value may be the key itself, which a message must not have.
    if (!embedded && field.equals(KEY) && !Files.exists(Path.of(fields.text(KEY)))) {
      throw new IOException(
          "client-key names no existing file. The key itself belongs in client-key-data");
    }
    String place =
        "in context %s, %s"
            .formatted(
                config.getCurrentContext(),
                embedded ? field + "-data" : field + " " + fields.text(field));
    byte[] content;
    try {
      content =
          embedded
              ? Base64.getDecoder().decode(fields.text(field + "-data").replaceAll("\\s", ""))
              : InputLimit.CREDENTIAL.read(Path.of(fields.text(field)));
    } catch (IllegalArgumentException e) {
      throw new IOException(place + " is not base64");
    } catch (IOException e) {
      throw new IOException(
          place + " cannot be read: " + FailureText.of(e, Path.of(fields.text(field))));
    }
    String pem = new String(content, UTF_8);
    if (pem.contains("ENCRYPTED")) {
      throw new IOException(place + " has a password. Decrypt it with 'openssl pkey'");
    }
    if (pem.lines().noneMatch(line -> line.startsWith("-----END") && line.contains(type))) {
      throw new IOException(
          "%s has no whole %s in PEM format%s"
              .formatted(
                  place,
                  type,
                  embedded ? ". 'kubectl config view' writes it only with --raw" : ""));
    }
  }

  private @Nullable TokenSource tokens() throws IOException {
    String fixed = user.has("token") ? TokenSource.checked(user.text("token"), "token") : "";
    if (user.has("tokenFile")) {
      TokenFile file = new TokenFile(Path.of(user.text("tokenFile")), fixed);
      file.token();
      return file;
    }
    if (!fixed.isEmpty()) {
      return () -> fixed;
    }
    // Somebody who gives a password does not want the plugin's user (client-go, exec.go).
    if (!user.has("exec") || user.has("username")) {
      return null;
    }
    ExecPlugin plugin = new ExecPlugin(user.inner("exec"), cluster);
    ExecCredential first = plugin.first();
    if (!first.certificate().isEmpty() && !has(CERTIFICATE)) {
      user.map().put(CERTIFICATE + "-data", base64(first.certificate()));
      user.map().put(KEY + "-data", base64(first.key()));
    }
    return plugin;
  }

  /** The library calls anonymously if half of the login is missing. */
  private void requireWholeLogin() throws IOException {
    if (has(CERTIFICATE) && !has(KEY)) {
      throw new IOException("the user has a client-certificate without a client-key");
    }
    if (user.has("username") != user.has("password")) {
      throw new IOException("username and password need each other");
    }
    if (user.has("username") && (user.has("token") || user.has("tokenFile"))) {
      throw new IOException("the user has both a token and a username");
    }
    if (user.has("auth-provider") && !has(CERTIFICATE) && !user.has("username")) {
      @Nullable Map<String, String> login = config.getCredentials();
      if (login == null || login.get(KubeConfig.CRED_TOKEN_KEY) == null) {
        String name = user.inner("auth-provider").text("name");
        throw new IOException("the auth-provider '" + name + "' is not supported or has no token");
      }
    }
  }

  /** The library reads these files whole. */
  private static void requireSmall(KubeFields fields, String field) throws IOException {
    if (fields.has(field) && !fields.has(field + "-data")) {
      Path file = Path.of(fields.text(field));
      if (Files.isRegularFile(file)) {
        InputLimit.CREDENTIAL.require(Files.size(file), file);
      }
    }
  }

  private boolean has(String field) {
    return user.has(field) || user.has(field + "-data");
  }

  private static String base64(String pem) {
    return Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
  }
}
