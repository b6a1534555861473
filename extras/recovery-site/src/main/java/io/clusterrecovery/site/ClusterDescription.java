package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.internal.shared.Arbiters;
import io.clusterrecovery.internal.shared.IpAddresses;
import io.clusterrecovery.internal.shared.MasterNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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

  ClusterDescription(SiteDocument site, String source, ClusterConnections connections) {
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
      warnings = SiteKeys.findWarnings(site);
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
