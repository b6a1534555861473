package io.clusterrecovery.site;

import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One cell in the table of a check.
 *
 * @param master the one that is lost or left; empty if all are lost
 */
record Scenario(Disaster disaster, String master) {
  Scenario {
    master = disaster == Disaster.ALL_LOST ? "" : master;
  }

  static Set<Scenario> of(List<ClusterHost> masters, Disaster... disasters) {
    return Stream.of(disasters)
        .flatMap(disaster -> masters.stream().map(host -> new Scenario(disaster, host.name())))
        .collect(Collectors.toSet());
  }

  /** {@return those in which one of these masters is the survivor} */
  static Set<Scenario> surviving(List<ClusterHost> masters) {
    return of(masters, Disaster.QUORUM_LOST_OWN_DATA, Disaster.QUORUM_LOST_BACKUP);
  }

  /** {@return those in which one of these masters is lost, or is the survivor} */
  static Set<Scenario> about(List<ClusterHost> masters) {
    return of(
        masters, Disaster.MASTER_LOST, Disaster.QUORUM_LOST_OWN_DATA, Disaster.QUORUM_LOST_BACKUP);
  }
}
