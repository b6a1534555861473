package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.CachedTls;
import io.clusterrecovery.etcd.internal.client.CallersClient;
import io.clusterrecovery.etcd.internal.client.ClientCertificate;
import io.clusterrecovery.etcd.internal.client.ClientUrls;
import io.clusterrecovery.etcd.internal.client.DirectClient;
import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.etcd.internal.client.EndpointRoute;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdConnector;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.EtcdTls;
import io.clusterrecovery.etcd.internal.client.JetcdClient;
import io.clusterrecovery.etcd.internal.client.JetcdSettings;
import io.clusterrecovery.etcd.internal.client.PasswordLogin;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of an etcd cluster, and the certificates for them. Immutable. An operation opens
 * its connections when it runs, and closes them at its end.
 */
public final class EtcdCluster {
  private static final Duration DEFAULT_CALL_LIMIT = Duration.ofSeconds(5);

  static {
    EtcdEndpoints.openedBy(cluster -> cluster.endpoints, EtcdCluster::new);
  }

  private final EtcdEndpoints endpoints;
  private final List<RemoteHost> hosts;

  EtcdCluster(EtcdEndpoints endpoints) {
    this(endpoints, List.of());
  }

  private EtcdCluster(EtcdEndpoints endpoints, List<RemoteHost> hosts) {
    this.endpoints = endpoints;
    this.hosts = hosts;
  }

  /** {@return the hosts of {@code tlsFrom} and {@code through}, which are usually a member's} */
  List<RemoteHost> hosts() {
    return hosts;
  }

  /**
   * Starts a description.
   *
   * @param endpoints client URLs such as {@code https://10.0.143.125:2379}, at least one; the port
   *     is 2379 where none is given
   * @throws IllegalArgumentException if one is not a URL of etcd
   */
  public static Builder at(URI... endpoints) {
    return new Builder(Arrays.stream(endpoints).map(ClientUrls::clean).toList());
  }

  /**
   * Starts a description with a list as {@code etcdctl --endpoints} takes it.
   *
   * @param endpoints client URLs with commas between them. One without a scheme, such as {@code
   *     10.0.143.125:2379}, uses TLS if certificates are given
   * @throws IllegalArgumentException if there is none, or if one is not a URL of etcd
   */
  public static Builder at(String endpoints) {
    return new Builder(ClientUrls.listed(endpoints));
  }

  /**
   * Starts a description with the endpoints, the {@code SslContext}, the authority and the login of
   * jetcd's builder. The SDK makes connections of its own with them, so the builder's namespace,
   * headers, interceptors and retries do not apply.
   *
   * <pre>{@code
   * EtcdCluster etcd = EtcdCluster.from(Client.builder().endpoints("http://10.0.0.10:2379")).build();
   * }</pre>
   *
   * @throws IllegalArgumentException if it has no endpoints, or a target that is no list of them
   */
  public static Builder from(ClientBuilder jetcd) {
    JetcdSettings given = JetcdSettings.of(requireNonNull(jetcd, "jetcd"));
    Builder builder = new Builder(given.endpoints());
    builder.tls = given.tls().orElse(null);
    builder.user = given.user().orElse(null);
    return builder;
  }

  /**
   * {@return a jetcd client of the first endpoint that answers, with this cluster's tunnel, TLS and
   * login} Close it, which closes its tunnel too. Its calls pass none of the SDK's checks. It needs
   * Vert.x 5, so it does not work in Quarkus 3.
   *
   * <pre>{@code
   * try (Client client = etcd.client()) {
   *   var key = ByteSequence.from("/registry/namespaces/default", StandardCharsets.UTF_8);
   *   System.out.println(client.getKVClient().get(key).join().getCount());
   * }
   * }</pre>
   *
   * @throws io.clusterrecovery.RefusedException if no endpoint answers
   * @throws UnsupportedOperationException for the etcd of a cluster in memory
   */
  public Client client() {
    return CallersClient.open(endpoints);
  }

  private static EndpointRoute route(URI endpoint, @Nullable RemoteHost host) {
    return host == null ? EndpointRoute.direct(endpoint) : EndpointRoute.through(host, endpoint);
  }

  private static EtcdClient connect(
      URI endpoint,
      @Nullable RemoteHost host,
      @Nullable EtcdTls tls,
      @Nullable PasswordLogin login,
      Duration callLimit) {
    if (host instanceof EtcdConnector own) {
      return own.connect(endpoint);
    }
    EndpointRoute way = route(endpoint, host);
    boolean connected = false;
    try {
      EtcdClient client = JetcdClient.connect(way, tls, login, callLimit);
      connected = true;
      return client;
    } finally {
      if (!connected) {
        way.close();
      }
    }
  }

  @Override
  public String toString() {
    return endpoints.toString();
  }

  /** Collects a description; each setting can be given once. Not thread-safe. */
  public static final class Builder {
    private final List<URI> endpoints;
    private @Nullable RemoteHost host;
    private @Nullable RemoteHost tlsHost;
    private @Nullable EtcdTls tls;
    private @Nullable Secret keyPassword;
    private PasswordLogin.@Nullable User user;
    private @Nullable Duration callLimit;

    private Builder(List<URI> endpoints) {
      if (endpoints.isEmpty()) {
        throw new IllegalArgumentException("at least one endpoint is needed");
      }
      this.endpoints = endpoints;
    }

    /**
     * Sets the certificates, as PEM files like those for {@code etcdctl}; needed for https
     * endpoints. Read when an operation runs.
     *
     * @param ca the authorities that signed the servers' certificates
     * @param certificate the client certificate, with those of authorities between, if there are
     *     any
     * @param key its key; if it has a password, give that with {@link #keyPassword}
     * @throws IllegalStateException if certificates were given already
     */
    public Builder tls(Path ca, Path certificate, Path key) {
      EtcdTls given =
          new CachedTls(
              new EtcdTls.LocalFiles(
                  requireNonNull(ca, "ca"),
                  requireNonNull(certificate, "certificate"),
                  requireNonNull(key, "key")));
      this.tls = SetOnce.value("tls", this.tls, given);
      return this;
    }

    /**
     * Sets certificates that are PEM files on a host. An operation reads them there as root when it
     * first needs them, and keeps them in memory only.
     *
     * @param host the host; who made it closes it
     * @param ca the authority that signed the servers' certificates
     * @param certificate the client certificate
     * @param key its key
     * @throws IllegalStateException if certificates were given already
     */
    public Builder tlsFrom(RemoteHost host, String ca, String certificate, String key) {
      EtcdTls given =
          new CachedTls(
              new EtcdTls.HostFiles(
                  requireNonNull(host, "host"),
                  requireNonNull(ca, "ca"),
                  requireNonNull(certificate, "certificate"),
                  requireNonNull(key, "key")));
      this.tls = SetOnce.value("tls", this.tls, given);
      this.tlsHost = host;
      return this;
    }

    /**
     * Sets the password of the client certificate's key. Not needed for a key without one.
     *
     * @throws IllegalStateException if a password was given already
     */
    public Builder keyPassword(Secret password) {
      this.keyPassword = SetOnce.value("keyPassword", this.keyPassword, password);
      return this;
    }

    /**
     * Sets a user of etcd's own authentication, in place of the certificate's common name. It needs
     * the role {@code root}. etcd checks a password only while it has a leader.
     *
     * @throws IllegalArgumentException if the name is blank
     * @throws IllegalStateException if a user was given already
     */
    public Builder user(String name, Secret password) {
      if (name.isBlank()) {
        throw new IllegalArgumentException("the name of etcd's user is blank");
      }
      this.user =
          SetOnce.value(
              "user",
              this.user,
              new PasswordLogin.User(name, requireNonNull(password, "password")));
      return this;
    }

    /**
     * Connects to every endpoint through a tunnel from a host, for endpoints that only this host
     * can reach. The host resolves the names. The servers' certificates must match the names and
     * addresses of the endpoints. Each connection opens and closes its own tunnel; the connection
     * to the host stays open.
     *
     * <p>A restore, a growth, a move and a diagnosis also try silent and former members from this
     * machine, with the certificates and without the password.
     *
     * @throws IllegalStateException if a host was given already
     */
    public Builder through(RemoteHost host) {
      this.host = SetOnce.value("through", this.host, host);
      return this;
    }

    /**
     * Sets how long one call may take, more than zero; 5 seconds by default. If this machine is
     * slow to make a call, as when it first loads the client, the call gets at least three times
     * that delay, up to 30 seconds.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder callLimit(Duration limit) {
      Duration given = Limits.positive("callLimit", limit);
      this.callLimit = SetOnce.value("callLimit", this.callLimit, given);
      return this;
    }

    /**
     * {@return the description}
     *
     * @throws IllegalStateException if an endpoint is https and no certificates were given, or if
     *     its host name has an underscore
     */
    public EtcdCluster build() {
      EtcdTls withTls = tls == null || keyPassword == null ? tls : tls.withKeyPassword(keyPassword);
      List<URI> urls =
          endpoints.stream().map(url -> ClientUrls.withScheme(url, withTls != null)).toList();
      urls.stream().filter(Urls::isHttps).forEach(this::requireVerifiable);
      RemoteHost from = host;
      PasswordLogin.User as = user;
      Supplier<String> certified =
          () -> withTls == null ? "" : ClientCertificate.of(withTls).commonName();
      Duration limit = callLimit == null ? DEFAULT_CALL_LIMIT : callLimit;
      Function<@Nullable RemoteHost, Function<URI, EtcdClient>> connectors =
          via ->
              endpoint ->
                  connect(
                      endpoint,
                      via,
                      withTls,
                      as == null
                          ? null
                          : new PasswordLogin(as, withTls, urls, url -> route(url, from)),
                      limit);
      return new EtcdCluster(
          new EtcdEndpoints(
              urls,
              connectors.apply(from),
              as == null ? certified : as::name,
              other -> connectors.apply(from == null ? null : other),
              !(from instanceof EtcdConnector) ? Optional.ofNullable(from) : Optional.empty(),
              from != null && DirectWay.isMadeUp(from)
                  ? Optional.empty()
                  : Optional.of(new DirectClient(withTls, limit))),
          Stream.concat(Stream.ofNullable(tlsHost), Stream.ofNullable(from)).distinct().toList());
    }

    private void requireVerifiable(URI endpoint) {
      if (tls == null) {
        throw new IllegalStateException(
            "the endpoint "
                + endpoint
                + " uses https: give certificates with tls(ca, cert, key) or tlsFrom(…)");
      }
      if (Urls.host(endpoint).contains("_")) {
        throw new IllegalStateException(
            "Java cannot check the certificate of "
                + endpoint
                + ", because the host name has an underscore: give the address of the host");
      }
    }

    @Override
    public String toString() {
      return "etcd at " + endpoints + ", not built yet";
    }
  }
}
