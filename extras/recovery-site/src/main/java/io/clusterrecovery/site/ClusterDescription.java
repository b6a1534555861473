package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.scope.OwnBackups;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
  private final Cluster cluster;

  ClusterDescription(Cluster cluster) {
    this.cluster = cluster;
  }

  Cluster unwrap() {
    return cluster;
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
   * {@return this cluster with the masters that it has now} These are the described hosts, unless
   * they are another cluster's by now, and the members that those list. Diagnosis, check, backup
   * and remedies find them by themselves. One of the {@link #warnings} names the differences.
   * Connects to the hosts, and changes nothing.
   *
   * <p>Both descriptions share their connections, so closing one closes both. A description that
   * has come from this method returns itself.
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
    return ScopedCluster.of(cluster, named, fresh).description();
  }

  /**
   * {@return a test whether a backup with these members is of this cluster's own history} Such a
   * backup shares a member with the cluster, or with another such backup. Only a description from
   * {@link #withPresentMasters()} also asks its hosts. The test is not thread-safe.
   *
   * @param store gives the members of each backup in the store, if they are needed
   */
  public Predicate<List<EtcdMember>> ownBackups(Supplier<List<List<EtcdMember>>> store) {
    return new OwnBackups(cluster, requireNonNull(store, "store"));
  }

  /** {@return how the hosts run etcd} */
  public PlatformType platform() {
    return cluster.platform();
  }

  /** {@return all hosts} */
  public List<ClusterHost> hosts() {
    return cluster.hosts();
  }

  /**
   * {@return the host of that name}
   *
   * @throws IllegalArgumentException if there is none
   */
  public ClusterHost host(String name) {
    return cluster.host(name);
  }

  /** {@return the connection to the host of that name} It is closed with this description. */
  public RemoteHost connect(String name) {
    return cluster.connect(name);
  }

  /** {@return the way to the etcd of that host, through the host} Connects to the host. */
  public EtcdCluster etcd(String name) {
    return cluster.etcd(name);
  }

  /** {@return whether remedies correct DNS: in a zone of Route 53, or in a service of yours} */
  public boolean hasDns() {
    return cluster.connections().hasDns();
  }

  /**
   * {@return whether remedies correct a load balancer: target groups of AWS, or a pool of yours}
   */
  public boolean hasBalancer() {
    return cluster.connections().hasBalancer();
  }

  /** {@return all keys, as a site file has them} */
  public SiteSection settings() {
    return cluster.settings();
  }

  /**
   * {@return a sentence with file and line for each value that is wrong or has no effect} Such a
   * value stops only an operation that needs it. {@link #read} logs these warnings.
   */
  public List<String> warnings() {
    return cluster.warnings();
  }

  /** {@return the text of a site file that describes this cluster} */
  public String text() {
    return cluster.document().text();
  }

  /** {@return the resource, which is now closed with this description} */
  public <T extends AutoCloseable> T closeLater(T resource) {
    return cluster.connections().resources().add(requireNonNull(resource, "resource"));
  }

  /**
   * {@return this description's one resource of that type} The first call opens it, and {@link
   * #close()} closes it. For an add-on, whose calls must not each leave a connection.
   */
  public <T extends AutoCloseable> T share(Class<T> type, Supplier<T> opening) {
    return cluster.connections().resources().share(requireNonNull(type, "type"), opening);
  }

  /** Closes all connections, except those that the caller has given. */
  @Override
  public void close() {
    cluster.connections().close();
  }

  @Override
  public String toString() {
    return cluster.toString();
  }
}
