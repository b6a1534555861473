package io.clusterrecovery.site.internal.recovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The inside of a {@link RecoverySite}: the settings of one remedy, and its open hosts.
 * Thread-safe.
 */
public final class Site {
  private final SiteSettings settings;
  private final Function<Site, RecoverySite> wrapping;
  private final Map<Master, RemoteHost> hosts = new ConcurrentHashMap<>();
  private final DiedBeforeRejoin deadHosts;
  private @Nullable RecoverySite wrapped;

  public Site(SiteSettings settings, Function<Site, RecoverySite> wrapping) {
    this.settings = settings;
    this.wrapping = wrapping;
    this.deadHosts = new DiedBeforeRejoin(this, settings.layout().rejoining());
  }

  /** {@return this site for callers and platforms; the same one at each call} */
  public synchronized RecoverySite recoverySite() {
    if (wrapped == null) {
      wrapped = wrapping.apply(this);
    }
    return wrapped;
  }

  public SiteSettings settings() {
    return settings;
  }

  public QuorumRestorer restorer() {
    return parts().etcd().restorerBuilder().build();
  }

  public MemberExpander.Builder expander(List<Master> masters) {
    MemberExpander.Builder expander =
        limits()
            .set(
                WaitLimit.SYNC,
                MemberExpander.on(settings.etcd()),
                MemberExpander.Builder::syncLimit)
            .probeFrom(host(settings.survivor()));
    settings.layout().staying().forEach(master -> expander.lookForOldClusterFrom(host(master)));
    foreignAddresses().forEach(expander::foreignHost);
    settings
        .layout()
        .description()
        .ifPresent(cluster ->
            settings.lost().stream()
                .filter(master -> cluster.scope().hintAt(master).isPresent())
                .map(Master::address)
                .forEach(expander::reassignedHost));
    settings.keptMember().ifPresent(expander::keepClusterOf);
    for (Master master : masters) {
      String member = settings.memberName(master);
      expander.add(member, settings.peerUrl(master), host(master));
    }
    return expander;
  }

  List<String> foreignAddresses() {
    return settings.layout().description().map(Cluster::foreignAddresses).orElse(List.of());
  }

  public RemoteHost host(Master master) {
    return hosts.computeIfAbsent(requireNonNull(master, "master"), settings.hosts());
  }

  public Master survivor() {
    return settings.survivor();
  }

  public List<Master> lost() {
    return settings.lost();
  }

  public List<Master> remaining() {
    return settings.remaining();
  }

  public EtcdCluster etcd() {
    return settings.etcd();
  }

  public ApiClient kubernetes() {
    return settings.kubernetes();
  }

  public void close() {
    hosts.values().forEach(RemoteHost::close);
  }

  /** {@return that lost master's host, if the caller's function knows it} */
  Optional<RemoteHost> lostHost(Master master) {
    try {
      // A function that gives the survivor's host for each master knows no other one.
      return Optional.ofNullable(hosts.computeIfAbsent(master, settings.hosts()))
          .filter(host -> master.equals(survivor()) || !host.equals(host(survivor())));
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(RecoverySite.class)
          .debug("there is no host for the lost " + master, e);
      return Optional.empty();
    }
  }

  public DiedBeforeRejoin deadHosts() {
    return deadHosts;
  }

  public WaitLimits limits() {
    return settings.limits();
  }

  public SiteRecovery parts() {
    return new SiteRecovery(this, settings);
  }

  /** {@return whether an earlier step has needed that master's host} */
  boolean isReached(Master master) {
    return hosts.containsKey(master);
  }

  /** {@return the lost masters whose nodes go} An empty host keeps the node that has its name. */
  public List<Master> lostNodes() {
    return lost().stream().filter(master -> !master.name().equals(survivor().name())).toList();
  }

  public List<String> lostNames() {
    return lostNodes().stream().map(Master::name).toList();
  }

  @Override
  public String toString() {
    return "site with %s left, on %s".formatted(settings.survivor(), settings.platform());
  }
}
