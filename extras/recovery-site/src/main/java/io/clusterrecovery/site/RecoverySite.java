package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.site.internal.remedy.DeadHosts;
import io.clusterrecovery.site.internal.remedy.WaitLimits;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * A control plane that has lost quorum, with its connections, so that the whole recovery can be put
 * together from it. {@link ClusterRestore} makes one from a {@link ClusterDescription}.
 *
 * <pre>{@code
 * RecoverySite site =
 *     RecoverySite.on(SitePlatform.of(SystemdEtcd.unit("etcd").restarting("kube-apiserver")))
 *         .survivor(new Master("master-0", "10.0.0.10"))
 *         .lost(new Master("master-1", "10.0.0.11"), new Master("master-2", "10.0.0.12"))
 *         .masters(new Master("master-3", "10.0.0.13"), new Master("master-4", "10.0.0.14"))
 *         .hosts(master -> SshHost.fromConfig(master.name()).build())
 *         .etcd(etcd)
 *         .kubernetes(api)
 *         .fromSnapshot(Path.of("snapshot.db"))
 *         .build();
 * Runbook recovery = site.runbook("lost masters").journal(Path.of("journal")).build();
 * recovery.plan(); // changes nothing
 * recovery.run();
 * }</pre>
 *
 * <p>The runbook does what {@link LostMastersRecovery} describes, with these steps for every
 * platform:
 *
 * <ol>
 *   <li>The survivor, and new masters that are there, are checked before the first change.
 *   <li>Quorum is restored on the survivor, and the API and its controllers are awaited.
 *   <li>The certificate requests of the new masters are approved, and their nodes awaited.
 *   <li>DNS and load balancer are corrected, if they are given, and etcd grows. Without new
 *       masters, those two steps are {@linkplain LostMastersRecoveryBuilder#optionalDnsAndBalancer
 *       optional}.
 *   <li>The cluster is cleaned, and a fresh snapshot of etcd is kept, if there is a folder for it.
 *   <li>The API is tried at the cluster's endpoint, as {@link io.clusterrecovery.k8s.EndpointCheck}
 *       does it.
 * </ol>
 *
 * <p>Unless you set an order, DNS and load balancer {@linkplain
 * LostMastersRecoveryBuilder#startEarly start early}.
 *
 * <p>Thread-safe. A host is reached when it is first needed, and stays open until {@link #close()}.
 */
public final class RecoverySite implements AutoCloseable {
  private final SiteSettings settings;
  private final Map<Master, RemoteHost> hosts = new ConcurrentHashMap<>();

  private final DeadHosts deadHosts;

  RecoverySite(SiteSettings settings) {
    this.settings = settings;
    this.deadHosts = new DeadHosts(this, settings.layout().rejoining());
  }

  /** {@return a builder of the description of a site whose masters run on that platform} */
  public static RecoverySiteBuilder on(SitePlatform platform) {
    return new RecoverySiteBuilder(requireNonNull(platform, "platform"));
  }

  /**
   * {@return a builder of a runbook that holds the whole recovery} Journal, listener, confirmation
   * and deadline are set there.
   *
   * @param name the runbook's name
   * @throws IllegalStateException if something that a part needs is missing, or does not fit
   */
  public Runbook.Builder runbook(String name) {
    return recovery().build().runbook(name);
  }

  /**
   * {@return a builder of the recovery with all its parts} Add steps of your own with {@link
   * LostMastersRecoveryBuilder#after}.
   *
   * @throws IllegalStateException if something that the restore or the platform needs is missing
   */
  public LostMastersRecoveryBuilder<RestoreResult> recovery() {
    return parts().builder();
  }

  /**
   * {@return the restore of quorum alone} It can also roll back what it has done.
   *
   * @throws IllegalStateException if something that the restore needs is missing
   */
  public QuorumRestorer restorer() {
    return parts().etcd().restorerBuilder().build();
  }

  /**
   * {@return a builder of etcd's growth by those new masters} How etcd is started there is left to
   * the caller, which is a {@link SitePlatform} as a rule.
   */
  public MemberExpander.Builder expander(List<Master> masters) {
    MemberExpander.Builder expander =
        limits()
            .set(
                WaitLimit.SYNC,
                MemberExpander.on(settings.etcd()),
                MemberExpander.Builder::syncLimit)
            .probeFrom(host(settings.survivor()));
    settings.keptMember().ifPresent(expander::keepClusterOf);
    for (Master master : masters) {
      String member = settings.memberName(master);
      expander.add(member, settings.peerUrl(master), host(master));
    }
    return expander;
  }

  /** {@return that master's host; the same one at each call} */
  public RemoteHost host(Master master) {
    return hosts.computeIfAbsent(requireNonNull(master, "master"), settings.hosts());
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

  DeadHosts deadHosts() {
    return deadHosts;
  }

  WaitLimits limits() {
    return settings.limits();
  }

  SiteRecovery parts() {
    return new SiteRecovery(this, settings);
  }

  /** {@return whether an earlier step has needed that master's host} */
  boolean isReached(Master master) {
    return hosts.containsKey(master);
  }

  /** {@return the master that quorum is restored on} */
  public Master survivor() {
    return settings.survivor();
  }

  /** {@return the masters that are gone for good} */
  public List<Master> lost() {
    return settings.lost();
  }

  /** {@return the lost masters whose nodes go} An empty host keeps the node that has its name. */
  List<Master> lostNodes() {
    return lost().stream().filter(master -> !master.name().equals(survivor().name())).toList();
  }

  List<String> lostNames() {
    return lostNodes().stream().map(Master::name).toList();
  }

  /** {@return the masters that are left besides the survivor} */
  public List<Master> remaining() {
    return settings.remaining();
  }

  /** {@return where the survivor's own etcd is reached} */
  public EtcdCluster etcd() {
    return settings.etcd();
  }

  /** {@return the client of the Kubernetes API} */
  public ApiClient kubernetes() {
    return settings.kubernetes();
  }

  /** Closes each host that was reached. A caller who closes the hosts need not call this. */
  @Override
  public void close() {
    hosts.values().forEach(RemoteHost::close);
  }

  @Override
  public String toString() {
    return "site with %s left, on %s".formatted(settings.survivor(), settings.platform());
  }
}
