package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a restored cluster from growing beside the old one. Its members may have returned since the
 * restore, whose record on the survivor has their {@link Places}.
 *
 * @param hosts those of present members, as far as the caller has given them
 * @param joining those of the new members, which may be the only ones to reach the old hosts
 * @param keep the member whose cluster the person keeps
 */
public record GrowthProof(
    EtcdEndpoints cluster,
    List<RemoteHost> hosts,
    List<RemoteHost> joining,
    Optional<String> keep) {

  /** The result of a look. Its plan is empty without the record of a restore. */
  public static final class Result {
    public static final Result NONE =
        new Result(
            Plan.of("look", "nothing").build(),
            SupersededPlaces.merge(List.of()),
            _ -> Optional.empty());

    private final Plan plan;
    private final SupersededPlaces dropped;
    private final Function<List<EtcdMember>, Optional<Refusal>> lookAgain;

    private Result(
        Plan plan,
        SupersededPlaces dropped,
        Function<List<EtcdMember>, Optional<Refusal>> lookAgain) {
      this.plan = plan;
      this.dropped = dropped;
      this.lookAgain = lookAgain;
    }

    /**
     * Asks the same places again, since a join takes minutes. Fails if the old cluster serves.
     *
     * @param present reads the members by now; a new one may have an old one's address
     */
    public void requireNoneBack(Supplier<List<EtcdMember>> present, RunContext run) {
      if (!dropped.members().isEmpty()) {
        InnerSteps.requireNone(lookAgain.apply(present.get()).stream().toList(), run);
      }
    }

    /** {@return the refusal, or the person's choice and its task} */
    public Plan plan() {
      return plan;
    }

    /** Gives new members the record. They vote by now, so a failure is only told. */
    public void handOnTo(List<RemoteHost> joined, RunContext run) {
      if (dropped.members().isEmpty()) {
        return;
      }
      for (RemoteHost host : joined) {
        try {
          dropped.handOnTo(host);
        } catch (RecoveryException e) {
          if (e.code() == Code.INTERRUPTED) {
            throw e;
          }
          run.line(
              "%s has not got the list of the old cluster's members. %s"
                  .formatted(labelOf(host), e.found()));
        }
      }
    }
  }

  public Result check(List<EtcdMember> present) {
    Plan.Builder plan = Plan.of("look for the old cluster", cluster.toString());
    List<Optional<SupersededPlaces>> records = Concurrently.map(hosts, SupersededPlaces::find);
    SupersededPlaces dropped =
        SupersededPlaces.merge(records.stream().flatMap(Optional::stream).toList());
    List<RemoteHost> answering =
        hosts.stream().filter(host -> records.get(hosts.indexOf(host)).isPresent()).toList();
    if (!namesOf(present).isEmpty()) {
      RunningOldMembers.tell(
          findRunning(dropped, answering, present), namesOf(present), keep, plan);
    }
    return new Result(
        plan.build(),
        dropped,
        now ->
            RunningOldMembers.againstGoingOn(
                findRunning(dropped, answering, now), namesOf(now), keep));
  }

  private static List<String> namesOf(List<EtcdMember> present) {
    return present.stream().filter(EtcdMember::started).map(EtcdMember::name).toList();
  }

  /**
   * Asks from each host that answers, since any one of them can be cut off from the old hosts. So
   * no look can stand in for one that fails.
   */
  private List<Sighting> findRunning(
      SupersededPlaces dropped, List<RemoteHost> answering, List<EtcdMember> present) {
    if (dropped.members().isEmpty()) {
      return List.of();
    }
    Optional<ClusterIdentity> kubernetes = LiveIdentity.at(cluster, cluster.first(), List.of());
    Places places =
        new Places(
            dropped.places(),
            present,
            new Places.Marks(dropped.ids(), Map.of(), kubernetes, List.of(), List.of()));
    List<PlaceObserver> observers = new ArrayList<>();
    answering.forEach(host -> observers.add(new PlaceObserver(cluster.from(host), host)));
    if (cluster.through().filter(host -> !answering.contains(host)).isPresent()) {
      // The other hosts need not allow tunnels.
      observers.add(new PlaceObserver(cluster, answering.get(0)));
    }
    Supplier<List<List<Sighting>>> further =
        Concurrently.supply(() ->
            Concurrently.map(
                joining.stream().filter(host -> !hosts.contains(host)).toList(),
                host -> findFromJoining(host, places)));
    return Stream.concat(
            Concurrently.map(observers, from -> from.findRunning(places, true)).stream(),
            further.get().stream())
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** The growth's own checks say what is wrong with a new host that cannot look. */
  private List<Sighting> findFromJoining(RemoteHost host, Places places) {
    return Reading.of(() -> new PlaceObserver(cluster.from(host), host).findRunning(places, true))
        .orNote("whether %s reaches the old cluster".formatted(labelOf(host)))
        .orElse(List.of());
  }
}
