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
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a restored cluster from growing beside the old one. Its members may have returned since the
 * restore, whose record on the survivor has their {@link Places}.
 *
 * @param hosts those of present members, as far as the caller has given them
 * @param joining those of the new members, which may be the only ones to reach the old hosts
 * @param foreign the addresses that the person calls another cluster's
 * @param reassigned the addresses of masters that lead to another cluster by now
 * @param keep the member whose cluster the person keeps
 */
public record GrowthProof(
    EtcdEndpoints cluster,
    List<RemoteHost> hosts,
    List<RemoteHost> joining,
    List<String> foreign,
    List<String> reassigned,
    Optional<String> keep) {

  /** The result of a look. Its plan is empty without the record of a restore. */
  public static final class Result {
    public static final Result NONE =
        new Result(Plan.of("look", "nothing").build(), SupersededPlaces.NONE, _ -> {});

    private final Plan plan;
    private final SupersededPlaces dropped;
    private final Consumer<RunContext> watch;

    private Result(Plan plan, SupersededPlaces dropped, Consumer<RunContext> watch) {
      this.plan = plan;
      this.dropped = dropped;
      this.watch = watch;
    }

    /** Lets the run ask the same places until its end, since a join takes minutes. */
    public void keepWatch(RunContext run) {
      watch.accept(run);
    }

    /** {@return the refusal, or the person's choice and its task} */
    public Plan plan() {
      return plan;
    }

    /** Gives new members the record. They vote by now, so a failure is only told. */
    public void handOnTo(List<RemoteHost> joined, RunContext run) {
      if (dropped.allIds().isEmpty()) {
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

  /**
   * Looks once.
   *
   * @param needsRecord whether the cluster may come from a restore whose places the run lacks
   */
  public Result check(List<EtcdMember> present, boolean needsRecord) {
    Plan.Builder plan = Plan.of("look for the old cluster", cluster.toString());
    List<Optional<SupersededPlaces>> records = Concurrently.map(hosts, SupersededPlaces::find);
    SupersededPlaces dropped =
        SupersededPlaces.merge(records.stream().flatMap(Optional::stream).toList());
    List<RemoteHost> answering =
        hosts.stream().filter(host -> records.get(hosts.indexOf(host)).isPresent()).toList();
    List<String> names = ReturnWatch.namesOf(present);
    if (names.isEmpty()) {
      return new Result(plan.build(), dropped, _ -> {});
    }
    if (!dropped.damaged().isEmpty() || (answering.isEmpty() && needsRecord)) {
      RunningOldMembers.tellUnknown(whyUnknown(dropped), names, keep, plan);
    }
    if (dropped.isEmpty()) {
      return new Result(plan.build(), dropped, _ -> {});
    }
    Function<List<EtcdMember>, List<Sighting>> look = lookFor(dropped, answering);
    List<Sighting> running = look.apply(present);
    RunningOldMembers.tell(running, names, keep, plan);
    // A choice to go on beside the old cluster counts only if the plan has shown both.
    return new Result(
        plan.build(),
        dropped,
        running.isEmpty()
            ? run -> new ReturnWatch(cluster, names, present, look).handTo(run, "growth")
            : _ -> {});
  }

  private Refusal whyUnknown(SupersededPlaces dropped) {
    if (!dropped.damaged().isEmpty()) {
      return new Refusal(
          Code.FILE_UNREADABLE,
          "the list of the members that a restore has dropped is damaged: %s"
              .formatted(String.join(", ", dropped.damaged())),
          "Make sure that the old masters are off, and move that file away.");
    }
    return hosts.isEmpty()
        ? new Refusal(
            Code.QUORUM_UNKNOWN,
            "this cluster may come from a restore, and only its members' hosts have the list of the old members",
            "Give the host on which it was restored, or that of another member, with %s."
                .formatted(Setting.LOOKOUT))
        : new Refusal(
            Code.HOST_UNREACHABLE,
            "it could not read on %s which members a restore has dropped"
                .formatted(MemberName.inWords(hosts.stream().map(Labeled::labelOf).toList())),
            "Correct the login there, and try again.");
  }

  /**
   * Asks from each host that answers, since any one of them can be cut off from the old hosts. So
   * no look can stand in for one that fails.
   */
  private Function<List<EtcdMember>, List<Sighting>> lookFor(
      SupersededPlaces dropped, List<RemoteHost> answering) {
    Optional<ClusterIdentity> kubernetes = LiveIdentity.at(cluster, cluster.first(), List.of());
    Places.Marks marks =
        new Places.Marks(dropped.ids(), dropped.clusterIds(), kubernetes, reassigned, foreign);
    return present -> findRunning(new Places(dropped.places(), present, marks), answering);
  }

  private List<Sighting> findRunning(Places places, List<RemoteHost> answering) {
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
