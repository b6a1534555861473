package io.clusterrecovery.etcd.internal.client;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.host.Lookout;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.host.PortWatch;
import java.lang.invoke.MethodHandles;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Where the members of a cluster are reached, and how: what an {@link EtcdCluster} keeps to itself.
 *
 * @param urls client URLs, at least one
 * @param connector connects to one of them
 * @param user gives etcd's user: the named one, or the common name in the client's certificate;
 *     empty without both
 * @param tunnels gives the connector for another host's tunnels; the same one if it uses none
 * @param through the host whose tunnels the connector uses
 * @param direct the way from this machine; empty for an etcd without a network
 */
public record EtcdEndpoints(
    List<URI> urls,
    Function<URI, EtcdClient> connector,
    Supplier<String> user,
    Function<RemoteHost, Function<URI, EtcdClient>> tunnels,
    Optional<RemoteHost> through,
    Optional<DirectWay> direct) {
  private static final AtomicReference<Function<EtcdCluster, EtcdEndpoints>> OPENER =
      new AtomicReference<>();
  private static final AtomicReference<BiFunction<EtcdEndpoints, List<RemoteHost>, EtcdCluster>>
      MAKER = new AtomicReference<>();

  public EtcdEndpoints {
    urls = List.copyOf(urls);
  }

  /** Endpoints without a certificate. */
  public EtcdEndpoints(List<URI> urls, Function<URI, EtcdClient> connector) {
    this(urls, connector, () -> "", any -> connector, Optional.empty(), Optional.empty());
  }

  /** Called once, by the class whose inner part this is. */
  public static void openedBy(
      Function<EtcdCluster, EtcdEndpoints> opener,
      BiFunction<EtcdEndpoints, List<RemoteHost>, EtcdCluster> maker) {
    OPENER.set(opener);
    MAKER.set(maker);
  }

  /** {@return a cluster that is reached by this connector} The test kit's etcd has no network. */
  public EtcdCluster asCluster() {
    return asCluster(List.of());
  }

  /** Likewise, with hosts of its members. */
  public EtcdCluster asCluster(List<RemoteHost> hosts) {
    try {
      MethodHandles.lookup().ensureInitialized(EtcdCluster.class);
    } catch (IllegalAccessException e) {
      throw new AssertionError("the class of clusters is public", e);
    }
    return requireNonNull(MAKER.get(), "set with the class of clusters").apply(this, hosts);
  }

  public static EtcdEndpoints of(EtcdCluster cluster) {
    return requireNonNull(OPENER.get(), "set with the class of clusters").apply(cluster);
  }

  /** {@return the endpoint that was named first: that of the survivor where there is one} */
  public URI first() {
    return urls.get(0);
  }

  /** {@return the same with those before all others} */
  public EtcdEndpoints preferring(List<URI> preferred) {
    return at(Stream.concat(preferred.stream(), urls.stream()).distinct().toList());
  }

  /** {@return other endpoints, which are reached in the same way} */
  public EtcdEndpoints at(List<URI> others) {
    return new EtcdEndpoints(others, connector, user, tunnels, through, direct);
  }

  /** {@return the same, as another host reaches it} */
  public EtcdEndpoints from(RemoteHost host) {
    return new EtcdEndpoints(
        urls, tunnels.apply(host), user, tunnels, through.map(any -> host), direct);
  }

  /** {@return the same, where a call may take at least so long} */
  public EtcdEndpoints withLimit(Duration least) {
    return new EtcdEndpoints(
        urls, url -> connect(url).withLimit(least), user, tunnels, through, direct);
  }

  /** {@return the refusal, if the tunnel to a client URL is forbidden} etcd need not run there. */
  public Optional<Refusal> probeTunnel(URI endpoint) {
    return through.flatMap(
        host -> ForbiddenTunnels.probe(host, Urls.host(endpoint), Urls.port(endpoint)));
  }

  /** {@return the limit of one call; empty for an etcd without a network} */
  public Optional<Duration> callLimit() {
    return direct.map(DirectWay::limit);
  }

  /** {@return whether a call there can be left out} See {@link PortWatch#staysSilent}. */
  public boolean staysSilent(URI endpoint, Duration limit) {
    return PortWatch.current().staysSilent(lookout(), portOf(endpoint), limit);
  }

  /** Calls a member that may well be off. Without a prompt answer, its port is watched. */
  public <T> T watching(URI endpoint, Supplier<T> call) {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    PortWatch.current().beginUnless(answered, lookout(), portOf(endpoint));
    try {
      return call.get();
    } catch (EtcdCallException e) {
      answered.complete(e.kind() != EtcdCallException.Kind.NO_ANSWER);
      throw e;
    } finally {
      answered.complete(true);
    }
  }

  /** Begins to watch the ports of these endpoints, and does not wait. */
  public void beginWatch(List<URI> endpoints) {
    PortWatch.current()
        .begin(
            lookout(), endpoints.stream().flatMap(url -> portOf(url).stream()).distinct().toList());
  }

  private Lookout lookout() {
    return through.map(Lookout::on).orElse(Lookout.HERE);
  }

  private List<PortProbe.Place> portOf(URI endpoint) {
    return direct.isEmpty() || Urls.port(endpoint) <= 0
        ? List.of()
        : List.of(new PortProbe.Place(Urls.host(endpoint), Urls.port(endpoint)));
  }

  public EtcdClient connect(URI endpoint) {
    return connector.apply(endpoint);
  }

  @Override
  public String toString() {
    return "etcd at " + urls;
  }
}
