package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.internal.shared.Arbiters;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.IpAddresses;
import io.clusterrecovery.internal.shared.MasterNames;
import io.clusterrecovery.internal.shared.Quoting;
import io.clusterrecovery.internal.shared.ReadOnlyWork;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A control plane as it stays from one year to the next: its platform, its hosts, and how they are
 * reached. Which hosts are broken is no part of it.
 *
 * <pre>{@code
 * try (ClusterDescription cluster = ClusterDescription.discover("master-0")) {
 *   Diagnosis found = ClusterDiagnoser.on(cluster).build().diagnose();
 *   found.remedy().orElseThrow().runbook().build().plan();
 * }
 * }</pre>
 *
 * <p>Thread-safe. A host is reached when it is first needed, and stays open until {@link #close()}.
 * A service can keep one description: its calls share the connections, and a broken one is made
 * again.
 */
public final class ClusterDescription implements AutoCloseable {
  private final SiteDocument site;
  private final String source;
  private final ClusterConnections connections;
  private @Nullable List<String> warnings;

  /** What a site file has described; null if this is that description, or there is no file. */
  private final @Nullable ClusterDescription written;

  ClusterDescription(SiteDocument site, String source, ClusterConnections connections) {
    this(site, source, connections, null);
  }

  private ClusterDescription(
      SiteDocument site,
      String source,
      ClusterConnections connections,
      @Nullable ClusterDescription written) {
    this.written = written;
    this.site = site;
    this.source = source;
    this.connections = connections;
  }

  /** {@return a reader with settings, such as another SSH configuration} */
  public static ClusterReader reader() {
    return new ClusterReader();
  }

  /** {@return the cluster in a site file} See {@link ClusterReader#read}. */
  public static ClusterDescription read(Path file) {
    return reader().read(file);
  }

  /**
   * {@return the cluster of a host, as SSH calls it} See {@link ClusterReader#discover(String)}.
   */
  public static ClusterDescription discover(String host) {
    return reader().discover(host);
  }

  /** {@return the cluster of a host} See {@link ClusterReader#discover(RemoteHost)}. */
  public static ClusterDescription discover(RemoteHost host) {
    return reader().discover(host);
  }

  /**
   * {@return this cluster with the masters that it has now} The search starts at a site file's
   * masters, and goes on to the members that etcd or the newest backup lists, and to the cluster's
   * endpoint. One of the {@link #warnings} names the differences. Connects to the hosts, and
   * changes nothing.
   *
   * <p>Both descriptions share their connections, so closing one closes both. A description that
   * was discovered, or has come from this method, returns itself.
   */
  public ClusterDescription withPresentMasters() {
    return withPresentMasters(List.of(), List.of());
  }

  /**
   * {@return the same for a remedy}
   *
   * @param named the masters that the remedy names; they stay, although etcd may no longer list
   *     them
   * @param fresh its new masters; an earlier attempt may have made them members, and they stay new
   */
  public ClusterDescription withPresentMasters(Collection<String> named, Collection<Master> fresh) {
    if (hasPresentMasters()) {
      return this;
    }
    ClusterDescription same =
        new ClusterDescription(site, source, connections.sharedWith(site), this);
    // The search mostly waits, and new masters need these clients next.
    CompletableFuture<?> clients =
        fresh.isEmpty() ? CompletableFuture.completedFuture(true) : same.connections.loadClients();
    List<ClusterHost> present = ReadOnlyWork.run(() -> new MasterSearch(same).find(named, fresh));
    Concurrently.join(clients);
    if (present.equals(hosts())) {
      return same;
    }
    SiteDocument now = site.rewritten(present);
    return new ClusterDescription(now, source, connections.sharedWith(now), this);
  }

  /** {@return this description with the masters that a remedy has left} */
  ClusterDescription withHosts(List<ClusterHost> present) {
    ClusterDescription known = new ClusterDescription(site.withHosts(present), source, connections);
    return new ClusterDescription(known.site, source, connections, known);
  }

  boolean hasPresentMasters() {
    return written != null || connections.isDiscovered();
  }

  /** {@return the one warning of a site file whose masters have changed} */
  Optional<String> outdatedWarning() {
    List<Master> now = SiteAssembly.masters(hosts());
    List<Master> before = written == null ? now : SiteAssembly.masters(written.hosts());
    String differences =
        Stream.of(
                tellOnly(now, before, "also uses "),
                tellOnly(before, now, "leaves out the former "))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", and "));
    String arguments =
        Stream.concat(Stream.of(source), connections.access().options().stream())
            .map(Quoting::ifNeeded)
            .collect(Collectors.joining(" "));
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The site file is out of date: the SDK %s. 'recover init %s' prints the file with today's masters."
                .formatted(differences, arguments));
  }

  private static Optional<String> tellOnly(List<Master> these, List<Master> others, String verb) {
    return these.stream()
        .filter(master -> !others.contains(master))
        .map(master -> "%s (%s)".formatted(master.name(), master.address()))
        .reduce((one, next) -> one + ", " + next)
        .map(verb::concat);
  }

  /** {@return how the hosts run etcd} */
  public PlatformType platform() {
    return site.platform();
  }

  /** {@return all hosts} */
  public List<ClusterHost> hosts() {
    return site.hosts();
  }

  /**
   * {@return the host of that name}
   *
   * @throws IllegalArgumentException if there is none
   */
  public ClusterHost host(String name) {
    return hosts().stream()
        .filter(host -> host.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the site has no master '%s'. Its masters: %s"
                        .formatted(
                            name,
                            String.join(", ", hosts().stream().map(ClusterHost::name).toList()))));
  }

  /** {@return the connection to the host of that name} It is closed with this description. */
  public RemoteHost connect(String name) {

    return connections.host(host(name).master());
  }

  /** {@return the way to the etcd of that host, through the host} Connects to the host. */
  public EtcdCluster etcd(String name) {
    return connections.etcd(host(name).master()).build();
  }

  /** {@return all keys, as a site file has them} */
  public SiteSection settings() {
    return site.top();
  }

  /**
   * {@return a sentence with file and line for each value that is wrong or has no effect} Such a
   * value stops only an operation that needs it. {@link #read} logs these warnings.
   */
  public synchronized List<String> warnings() {
    if (warnings == null) {
      warnings =
          written == null
              ? SiteKeys.findWarnings(site)
              : Stream.concat(written.warnings().stream(), outdatedWarning().stream()).toList();
    }
    return warnings;
  }

  /** {@return the text of a site file that describes this cluster} */
  public String text() {
    return site.text();
  }

  /** {@return the resource, which is now closed with this description} */
  public <T extends AutoCloseable> T closeLater(T resource) {
    return connections.resources().add(requireNonNull(resource, "resource"));
  }

  /**
   * {@return this description's one resource of that type} The first call opens it, and {@link
   * #close()} closes it. For an add-on, whose calls must not each leave a connection.
   */
  public <T extends AutoCloseable> T share(Class<T> type, Supplier<T> opening) {
    return connections.resources().share(requireNonNull(type, "type"), opening);
  }

  MasterNames masterNames() {
    return MasterNames.of(
        hosts().stream().map(host -> Map.entry(connections.nameOf(host.master()), host.name())));
  }

  PlatformTraits traits() {
    return PlatformTraits.of(platform());
  }

  SiteDocument site() {
    return site;
  }

  /** {@return the host or file that this description is from, as {@code recover} takes it} */
  String source() {
    return source;
  }

  ClusterConnections connections() {
    return connections;
  }

  /** {@return the host of a member that a refusal has named, or else as {@link #host}} */
  ClusterHost hostOrMember(String name) {
    return etcdHosts().stream()
        .filter(host -> host.member().equals(name) || memberOf(host).equals(name))
        .findFirst()
        .orElseGet(() -> host(name));
  }

  /** {@return the name under which etcd lists a host's member} */
  String memberOf(ClusterHost host) {
    return host.member().equals(host.name()) ? platform().memberName(host.name()) : host.member();
  }

  /** {@return whether the SDK can correct DNS records} */
  boolean hasZone() {
    return settings().section("aws").keys().contains("zone");
  }

  /** {@return whether members reach each other by names, and so need DNS} */
  boolean hasPeerNames() {
    return etcdHosts().stream()
        .flatMap(host -> host.peerUrl().stream())
        .anyMatch(url -> url.getHost() == null || IpAddresses.parseHost(url.getHost()).isEmpty());
  }

  /**
   * {@return whether a host is an arbiter: it has only the role etcd, on a platform with arbiters}
   * If the description has no such host, it may predate the role, so the host is asked.
   */
  boolean isArbiter(ClusterHost host) {
    if (!traits().allowsArbiters()) {
      return false;
    }
    return hosts().stream().allMatch(each -> each.runs(ClusterHost.Role.API))
        ? Arbiters.isArbiter(connect(host.name()))
        : !host.runs(ClusterHost.Role.API);
  }

  List<ClusterHost> etcdHosts() {
    return hosts().stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList();
  }

  /** Closes all connections, except those that the caller has given. */
  @Override
  public void close() {
    connections.close();
  }

  @Override
  public String toString() {
    return Printable.line(platform().name() + " on " + hosts());
  }
}
