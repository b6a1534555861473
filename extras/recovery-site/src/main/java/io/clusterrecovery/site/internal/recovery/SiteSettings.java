package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.Requester;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The description of a site.
 *
 * @param remaining masters that are left besides the survivor
 * @param client of the Kubernetes API; empty for etcd alone
 * @param peerUrls of the survivor, then of each new master; empty if they follow from addresses
 * @param names in DNS, in the same order
 * @param keysOnHosts whether keys are made on the new masters whatever the platform says
 * @param backups where snapshots are kept
 * @param requester who asks for the certificates of new masters; if empty, the kind of the cluster
 *     decides
 * @param witnesses who can tell whether a lost master is on
 * @param witnessRequired whether the caller's word alone is not enough
 * @param restoring sets where the restore takes its data from, and more
 */
public record SiteSettings(
    SitePlatform platform,
    Master survivor,
    List<Master> lost,
    List<Master> remaining,
    NewMasters masters,
    Function<Master, RemoteHost> hosts,
    EtcdCluster etcd,
    Optional<LazyApiClient> client,
    Optional<RecoveryOrder> givenOrder,
    List<URI> peerUrls,
    Optional<DnsRecords> dns,
    List<String> names,
    Optional<TargetPool> balancer,
    Optional<Path> backups,
    boolean keysOnHosts,
    Optional<Requester> requester,
    List<Witness> witnesses,
    boolean witnessRequired,
    Consumer<QuorumRestorerBuilder> restoring,
    SiteLayout layout,
    WaitLimits limits) {

  public SiteSettings {
    witnesses = List.copyOf(witnesses);
  }

  ApiClient kubernetes() {
    return client.orElseThrow(() -> new IllegalStateException("this site has no Kubernetes")).get();
  }

  /** {@return the survivor's member, if a person has said to keep its cluster} */
  Optional<String> keptMember() {
    return layout.chosen() ? Optional.of(survivor).map(this::memberName) : Optional.empty();
  }

  /** {@return the name of etcd's member on that master} */
  public String memberName(Master master) {
    return layout.members().apply(master).orElseGet(() -> platform.memberName(master.name()));
  }

  /**
   * {@return the names that a new master's Node may have now: its own, or its predecessor's on that
   * host}
   */
  public List<String> nodeNames(Master master) {
    return Stream.of(List.of(master), lost(), remaining(), layout.retired())
        .flatMap(List::stream)
        .filter(one -> MasterIdentity.isSameHost(one, master))
        .flatMap(one -> Stream.of(one.name(), memberName(one)))
        .toList();
  }

  /** {@return the peer URL of etcd on that master} */
  public URI peerUrl(Master master) {
    URI known = layout.laterPeerUrls().apply(master).orElse(layout.peerUrls().get(master));
    if (known != null) {
      return known;
    }
    if (peerUrls.isEmpty()) {
      return URI.create("https://%s:2380".formatted(IpAddresses.bracketed(master.address())));
    }
    if (master.equals(survivor)) {
      return peerUrls.get(0);
    }
    int index = masters.names().indexOf(master.name());
    if (index < 0) {
      throw new IllegalArgumentException("peerUrls(…) has none for " + master);
    }
    return peerUrls.get(index + 1);
  }

  /** {@return the hosts whose API servers run during the restore; the first one is asked} */
  List<Master> apiHosts() {
    return Stream.concat(
            layout.stacked() ? Stream.of(survivor) : Stream.empty(), layout.apiHosts().stream())
        .toList();
  }

  RecoveryOrder order() {
    return givenOrder.orElseGet(platform::order);
  }

  /** {@return whether a description says that kubeadm sets this site's new masters up} */
  public boolean joinsByKubeadm() {
    return layout.stacked()
        && layout.description().filter(cluster -> cluster.traits().joinsByKubeadm()).isPresent();
  }
}
