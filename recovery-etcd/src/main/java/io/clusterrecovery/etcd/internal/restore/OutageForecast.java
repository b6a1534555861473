package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.serving.ServingState;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.PlanEntry.AvoidedByCopy;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ToolOfRunningEtcd;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks the {@link RestorePlanner} what it would refuse if only the survivor were left. Only
 * refusals leave this class.
 */
public final class OutageForecast {
  /** The gate's refusals: there is no outage, or none is proven. */
  private static final Set<Code> NO_OUTAGE =
      Set.of(
          Code.QUORUM_IS_THERE, Code.QUORUM_UNKNOWN, Code.LOST_MEMBER_ALIVE, Code.LOSS_UNCONFIRMED);

  private final RestoreSettings settings;
  private final RunContext run;
  private final boolean builtIn;
  private final SurvivorData own;
  private final Optional<Refusal> otherData;
  private final Function<RestoreSource, Plan> plans;

  /**
   * Looks at the survivor.
   *
   * @param builtIn whether the method is the SDK's own, and so plans with a {@link StandInSnapshot}
   */
  public OutageForecast(RestoreSettings given, boolean builtIn, RunContext run) {
    this.settings = given.renamed(other -> Optional.empty());
    this.run = run;
    this.builtIn = builtIn;
    RestorePlanner planner =
        new RestorePlanner(settings, ControllerHoldPolicy.NEVER, false, "forecast", run);
    SurvivorInventory survivor = planner.survivor();
    this.own = SurvivorData.in(settings.survivor(), survivor::dataDirectory);
    this.otherData =
        settings.method().restoresOwnData()
            ? RestoreRefusals.runsOnOtherData(settings, survivor)
            : Optional.empty();
    this.plans = planner.plansBySource(own);
  }

  /**
   * A host that cannot restore its own data keeps most of it by a copy of the database, which is
   * restored like a snapshot.
   */
  public List<Refusal> findForOwnData() {
    if (!settings.method().restoresOwnData()) {
      return List.of();
    }
    if (otherData.isPresent()) {
      return List.of(otherData.get());
    }
    Plan plan = plans.apply(new RestoreSource.Survivor());
    List<String> avoided =
        plan.all(AvoidedByCopy.class).stream().map(AvoidedByCopy::found).toList();
    List<Refusal> others =
        inOutage(plan, labelOf(settings.survivor())).stream()
            .filter(why -> !avoided.contains(why.found()))
            .toList();
    return !avoided.isEmpty()
        ? Stream.concat(others.stream(), findForAnySnapshot().stream()).distinct().toList()
        : others;
  }

  public List<Refusal> findForSnapshot() {
    try {
      return settings
          .snapshot()
          .map(source ->
              find(
                  RestoreSource.FromSnapshot.open(source, run, Plan.of("open", source.toString()))))
          .orElseGet(this::findForAnySnapshot);
    } catch (RefusedException e) {
      return e.refusals();
    }
  }

  /** Only a real snapshot can be of another cluster. */
  private List<Refusal> findForAnySnapshot() {
    if (!builtIn) {
      return List.of();
    }
    ServingState state =
        own instanceof SurvivorData.Read read
            ? new ServingState(
                read.data().serving().databaseSize(),
                List.of(),
                Optional.empty(),
                read.data().serving().version())
            : ServingState.NEW;
    return find(new RestoreSource.FromSnapshot(StandInSnapshot.of(own.members(), state))).stream()
        .filter(why -> why.code() != Code.SNAPSHOT_OF_OTHER_CLUSTER)
        .toList();
  }

  /** With a wrong data directory, the plan's other refusals describe that one, and mislead. */
  private List<Refusal> find(RestoreSource source) {
    return otherData
        .map(List::of)
        .orElseGet(() -> inOutage(plans.apply(source), labelOf(settings.survivor())));
  }

  /** {@return the refusals that today's plan will have when quorum is lost and etcd is down} */
  static List<Refusal> inOutage(Plan today, String host) {
    List<Refusal> refusals = new ArrayList<>(today.refusals());
    refusals.removeIf(why -> NO_OUTAGE.contains(why.code()));
    if (today.has(ToolOfRunningEtcd.class)) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "%s has no etcdutl while etcd is down: the SDK can copy it only from the running container."
                  .formatted(host),
              "Install etcdutl there, or give one of the same version as etcd with %s."
                  .formatted(Setting.TOOLS)));
    }
    return refusals;
  }
}
