package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.Visit;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import io.clusterrecovery.site.internal.discovery.MemberNames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The hosts that the person has named, and their match with etcd's members. Asks no host.
 *
 * @param fresh the new masters of the command
 * @param addresses those of the members that the description lacks
 */
record NamedHosts(Cluster cluster, Collection<Master> fresh, Map<EtcdMember, String> addresses) {

  boolean isCalledOwn(Visit visit) {
    return MasterIdentity.ofHost(cluster.connections().caller().ownHosts())
        .hasAddress(visit.address());
  }

  boolean isCalledForeign(Visit visit) {
    return MasterIdentity.ofHost(cluster.connections().caller().foreignHosts())
        .hasAddress(visit.address());
  }

  /** {@return the described masters at a host's address} */
  List<ClusterHost> at(Visit visit) {
    return cluster.etcdHosts().stream()
        .filter(host -> MasterIdentity.isSameHost(host.master(), visit.master()))
        .toList();
  }

  boolean isFresh(Visit visit) {
    return fresh.stream().anyMatch(master -> MasterIdentity.isSameHost(master, visit.master()));
  }

  boolean isAt(EtcdMember member, Master master) {
    MasterIdentity identity = MasterIdentity.of(master);
    return identity.isAt(member.peerUrls())
        || identity.isAt(member.clientUrls())
        || (addresses.containsKey(member)
            && MasterIdentity.isSameAddress(master.address(), addresses.get(member)))
        || cluster.etcdHosts().stream()
            .anyMatch(host ->
                MasterIdentity.isSameHost(host.master(), master)
                    && PresentMasters.isAt(member, host));
  }

  /** {@return whether a described or new host runs under the name that the person has given it} */
  boolean hasItsName(Visit visit) {
    return isFresh(visit)
        || at(visit).stream()
            .anyMatch(host ->
                MemberNames.fits(visit.member().orElse(""), cluster.memberOf(host))
                    || visit.listed().stream()
                        .anyMatch(one ->
                            one.name().equals(cluster.memberOf(host)) && isAt(one, host.master())));
  }

  /**
   * {@return whether the description has this host's cluster, under other names than etcd's} A file
   * may use the hosts' names, or have two addresses swapped, which diagnosis and plan then tell.
   */
  boolean isRenamed(Visit visit) {
    List<ClusterHost> described = cluster.etcdHosts();
    long placed =
        described.stream()
            .filter(host -> visit.peers().stream().anyMatch(one -> isAt(one, host.master())))
            .count();
    boolean byHostNames =
        at(visit).stream().anyMatch(host -> visit.node().equals(Optional.of(host.name())))
            && countListed(visit, visit.peers()) == 0;
    return (placed == described.size() && visit.peers().size() == placed)
        || (byHostNames && placed > 1 && placed * 2 > described.size());
  }

  /** {@return the number of described masters that are in a host's list} */
  long countListed(Visit by, List<EtcdMember> members) {
    return cluster.etcdHosts().stream()
        .filter(host -> members.stream().anyMatch(one -> isMemberOf(host, one, by)))
        .count();
  }

  /** {@return the members in a host's settings that have a described address} */
  List<EtcdMember> placedFoundersOf(Visit visit) {
    return visit.founders().stream()
        .filter(one -> cluster.etcdHosts().stream().anyMatch(host -> isAt(one, host.master())))
        .toList();
  }

  /** {@return the members in a host's list that the person has not named} */
  List<EtcdMember> strangersOf(Visit by) {
    return by.listed().stream()
        .filter(one -> cluster.etcdHosts().stream().noneMatch(host -> isMemberOf(host, one, by)))
        .filter(one -> fresh.stream().noneMatch(master -> isAt(one, master)))
        .toList();
  }

  /** Where etcd uses another network than the description, only the names can be compared. */
  private boolean isMemberOf(ClusterHost host, EtcdMember member, Visit by) {
    if (isAt(member, host.master())) {
      return MemberNames.fits(member.name(), cluster.memberOf(host));
    }
    boolean elsewhere =
        addresses.containsKey(member)
            || ClusterDiscovery.address(member, any -> Optional.empty()).isPresent()
            || cluster.etcdHosts().stream().anyMatch(other -> isAt(member, other.master()));
    return (!elsewhere || advertisesElsewhere(by))
        && (member.name().equals(cluster.memberOf(host))
            || (member.name().equals(MemberNames.DEFAULT) && at(by).contains(host)));
  }

  /** {@return whether a host's own member has another address than the one that was visited} */
  boolean advertisesElsewhere(Visit visit) {
    return visit
        .entry()
        .filter(own -> addresses.containsKey(own) && !isAt(own, visit.master()))
        .isPresent();
  }

  /** {@return whether a host lacks its own member's address, as one with a copied disk does} */
  boolean isDisplaced(Visit visit) {
    return advertisesElsewhere(visit)
        && !visit.details().node().contains(addresses.get(visit.entry().orElseThrow()));
  }
}
