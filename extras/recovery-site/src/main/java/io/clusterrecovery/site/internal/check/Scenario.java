package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.internal.cluster.Cluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One cell in the table of a check.
 *
 * @param master the one that is lost or left; empty if all are lost
 */
public record Scenario(Disaster disaster, String master) {
  public Scenario {
    master = disaster == Disaster.ALL_LOST ? "" : master;
  }

  public static Set<Scenario> of(List<ClusterHost> masters, Disaster... disasters) {
    return Stream.of(disasters)
        .flatMap(disaster -> masters.stream().map(host -> new Scenario(disaster, host.name())))
        .collect(Collectors.toSet());
  }

  /** {@return those in which one of these masters is the survivor} */
  public static Set<Scenario> surviving(List<ClusterHost> masters) {
    return of(masters, Disaster.QUORUM_LOST_OWN_DATA, Disaster.QUORUM_LOST_BACKUP);
  }

  /** {@return those in which one of these masters is lost, or is the survivor} */
  public static Set<Scenario> about(List<ClusterHost> masters) {
    return of(
        masters, Disaster.MASTER_LOST, Disaster.QUORUM_LOST_OWN_DATA, Disaster.QUORUM_LOST_BACKUP);
  }

  /**
   * {@return those of these masters that are replaced through this one} That is the first one that
   * stays.
   */
  public static List<ClusterHost> replacedThrough(ClusterHost host, List<ClusterHost> masters) {
    return masters.stream()
        .filter(lost ->
            masters.stream().filter(other -> !other.equals(lost)).limit(1).anyMatch(host::equals))
        .toList();
  }

  /**
   * {@return those that a fault of this host spoils} Each restore restarts the API servers on hosts
   * without etcd.
   */
  public static Set<Scenario> needing(ClusterHost host, Cluster cluster) {
    List<ClusterHost> members =
        cluster.hosts().stream().filter(each -> each.runs(ClusterHost.Role.ETCD)).toList();
    Set<Scenario> spoiled =
        new HashSet<>(about(host.runs(ClusterHost.Role.ETCD) ? List.of(host) : members));
    spoiled.addAll(of(replacedThrough(host, members), Disaster.MASTER_LOST));
    return spoiled;
  }
}
