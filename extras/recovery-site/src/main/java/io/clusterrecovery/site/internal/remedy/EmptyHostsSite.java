package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Master;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Puts the site of a recovery together in which no old master is left: the first new master becomes
 * the survivor.
 *
 * @param fresh the new masters, at least one
 */
public record EmptyHostsSite(Cluster cluster, List<ClusterHost> lost, List<Master> fresh) {
  /** {@return the site whose survivor the first master sets up} */
  public SiteAssembly assemble(FirstMaster first) {
    ClusterConnections connections = cluster.connections();
    Master master = fresh.get(0);
    connections.expect(master, first);
    List<ClusterHost> places = places();
    ClusterHost place = places.get(0);
    ClusterHost survivor =
        new ClusterHost(
            master,
            first.etcd().member().orElse(master.name()),
            place.roles(),
            connections.target(master),
            Optional.of(connections.peerUrl(place, master)),
            place.dns());
    List<ClusterHost> inOrder = Stream.concat(places.stream(), lost.stream()).distinct().toList();
    return new SiteAssembly(
        cluster,
        survivor,
        inOrder,
        List.of(),
        List.of(),
        List.of(),
        fresh.subList(1, fresh.size()),
        places.subList(1, places.size()),
        false);
  }

  /**
   * {@return the lost master whose place each new one takes: that of its address or name, else the
   * next}
   */
  private List<ClusterHost> places() {
    List<ClusterHost> free =
        new ArrayList<>(lost.stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList());
    Map<Master, ClusterHost> own = new HashMap<>();
    List<Master> placed = fresh.subList(0, Math.min(fresh.size(), free.size()));
    for (Function<Master, String> key :
        List.<Function<Master, String>>of(Master::address, Master::name, any -> "")) {
      for (Master master : placed) {
        free.stream()
            .filter(host ->
                !own.containsKey(master) && key.apply(host.master()).equals(key.apply(master)))
            .findFirst()
            .ifPresent(host -> {
              own.put(master, host);
              free.remove(host);
            });
      }
    }
    return placed.stream().map(own::get).toList();
  }
}
