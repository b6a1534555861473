package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a restored cluster from growing beside the old one. Its members may have returned since the
 * restore, whose record on the survivor has their {@link Places}.
 *
 * @param hosts those of present members, as far as the caller has given them
 * @param keep the member whose cluster the person keeps
 */
public record GrowthProof(EtcdEndpoints cluster, List<RemoteHost> hosts, Optional<String> keep) {

  /** {@return the refusal, or the person's choice and its task; nothing without such a record} */
  public Plan check(List<EtcdMember> present) {
    Plan.Builder plan = Plan.of("look for the old cluster", cluster.toString());
    List<Sighting> running =
        Concurrently.map(hosts, host -> findRunning(host, present)).stream()
            .flatMap(List::stream)
            .toList();
    present.stream()
        .filter(EtcdMember::started)
        .findFirst()
        .ifPresent(member -> RunningOldMembers.tell(running, member.name(), keep, plan));
    return plan.build();
  }

  private List<Sighting> findRunning(RemoteHost host, List<EtcdMember> present) {
    Optional<SupersededPlaces> dropped = SupersededPlaces.find(host);
    if (dropped.isEmpty()) {
      return List.of();
    }
    Optional<ClusterIdentity> kubernetes = LiveIdentity.at(cluster, cluster.first(), List.of());
    Places.Marks marks =
        new Places.Marks(dropped.get().ids(), Map.of(), kubernetes, List.of(), List.of());
    return new PlaceObserver(cluster, host)
        .findRunning(new Places(dropped.get().places(), present, marks), true);
  }
}
