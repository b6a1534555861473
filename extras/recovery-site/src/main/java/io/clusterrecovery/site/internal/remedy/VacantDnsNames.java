package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the DNS names for added masters, in a cluster whose members reach each other by name. A
 * restore leaves the names of the lost masters vacant.
 *
 * @param silent the described masters without a login
 * @param members those that etcd lists
 */
public record VacantDnsNames(Cluster cluster, List<ClusterHost> silent, List<EtcdMember> members) {

  /**
   * {@return a place for each added master, in their order; none unless each has one} Asks the new
   * hosts.
   */
  public List<ClusterHost> assign(List<Master> added) {
    // A run that has added a member by its address goes on in that way.
    boolean byAddress =
        added.stream()
            .map(cluster.connections()::defaultPeerUrl)
            .anyMatch(url -> members.stream().anyMatch(one -> one.peerUrls().contains(url)));
    return !cluster.hasPeerNames() || byAddress
        ? List.of()
        : assign(added, Concurrently.map(added, this::readPeerUrl));
  }

  /**
   * {@return the same} A pure function.
   *
   * @param own for each added master, the peer URL that its host already has
   */
  List<ClusterHost> assign(List<Master> added, List<Optional<URI>> own) {
    List<ClusterHost> vacant =
        cluster.connections().hasDns()
            ? silent.stream().filter(host -> isVacant(host, added)).toList()
            : List.of();
    Iterator<ClusterHost> unclaimed =
        vacant.stream().filter(host -> !own.contains(host.peerUrl())).iterator();
    List<ClusterHost> places = new ArrayList<>();
    for (int i = 0; i < added.size(); i++) {
      Master master = added.get(i);
      Optional<URI> url = own.get(i);
      if (url.isPresent()) {
        places.add(
            vacant.stream()
                .filter(host -> host.peerUrl().equals(url))
                .findFirst()
                .orElseGet(() -> describe(master, url.get())));
      } else if (unclaimed.hasNext()) {
        places.add(unclaimed.next());
      } else {
        return List.of();
      }
    }
    // Records are replaced in the order of the lost masters, so each master needs one, or none.
    return vacant.containsAll(places) || Collections.disjoint(vacant, places) ? places : List.of();
  }

  /** A resumed run finds its own new members there. An old site file can hide another successor. */
  private boolean isVacant(ClusterHost host, List<Master> added) {
    List<String> ours =
        added.stream().map(master -> cluster.platform().memberName(master.name())).toList();
    return host.peerUrl().filter(VacantDnsNames::hasName).isPresent()
        && members.stream()
            .filter(one -> one.started() && !ours.contains(one.name()))
            .noneMatch(one ->
                MasterIdentity.ofMember(cluster.memberOf(host), host.peerUrl().get())
                    .hasMember(one.name(), one.peerUrls()));
  }

  /** Settings that were copied from a master name that master's record, which must stay. */
  private Optional<URI> readPeerUrl(Master master) {
    String member = cluster.platform().memberName(master.name());
    return cluster
        .connections()
        .setup(master)
        .peerUrl()
        .filter(VacantDnsNames::hasName)
        .filter(url ->
            members.stream()
                .noneMatch(one ->
                    one.started() && !one.name().equals(member) && one.peerUrls().contains(url)));
  }

  private static boolean hasName(URI url) {
    return MasterIdentity.dnsNameOf(url).isPresent();
  }

  private static ClusterHost describe(Master master, URI url) {
    return new ClusterHost(
        master,
        master.name(),
        EnumSet.allOf(ClusterHost.Role.class),
        master.address(),
        Optional.of(url),
        Optional.of(MasterIdentity.hostOf(url)));
  }
}
