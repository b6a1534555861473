package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.platform.OwnDataRules.Way;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.plan.PlanEntry.AvoidedByCopy;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Caution;
import io.clusterrecovery.internal.shared.plan.PlanEntry.EtcdToStart;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RewindBumps;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A planned restore of {@link StandardMethod}, from a snapshot or from the survivor's own data. */
record StandardRestore(
    CheckedHost survivor,
    boolean raisesRevisions,
    boolean appliesWholeLog,
    Optional<String> whyOldMembersMayServe,
    Consumer<RunContext> act)
    implements Restoration {

  static Restoration fromSnapshot(
      CheckedHost survivor, Order order, Optional<Path> tool, Plan.Builder plan) {
    Supplier<RestorePrograms> finding =
        Concurrently.supply(
            () -> RestorePrograms.find(survivor, tool, order.gate().oldCluster().isPresent()));
    DataSwap swap = survivor.swap();
    describe(survivor, plan);
    checkStart(survivor, plan);
    RestorePrograms programs = finding.get();
    SnapshotStaging staging = new SnapshotStaging(order, survivor, programs);
    staging.describe(plan);
    Downtime downtime = survivor.etcd().forRestore(survivor.paths());
    Actions actions =
        new RestoreSequence(staging.actions(), downtime.stop(), swap.actions(), downtime.start())
            .remaining(order.gate(), swap.isDone());
    return new StandardRestore(
        survivor, programs.raisesRevisions(), false, staging.whyUnguarded(), actions.addTo(plan));
  }

  static Restoration fromOwnData(
      CheckedHost survivor, OwnDataOrder order, Optional<Path> tool, RunId run, Plan.Builder plan) {
    Supplier<RestorePrograms> finding =
        Concurrently.supply(() -> RestorePrograms.find(survivor, tool, true));
    DataSwap swap = survivor.swap();
    describe(survivor, plan);
    boolean starts = checkStart(survivor, plan);
    RestorePrograms programs = finding.get();
    Optional<Actions> forcing = survivor.etcd().forceInPlace(order);
    Downtime downtime = survivor.etcd().forRestore(survivor.paths());
    Actions stage = Actions.NONE;
    Actions make = Actions.NONE;
    boolean raises;
    boolean forces;
    if (swap.hasBegun()) {
      // An earlier attempt has made the data, and has recorded it if an etcd has tried it.
      Optional<Long> revision = RestoredRevision.read(order.host(), run);
      raises = revision.filter(tried -> tried >= order.gate().raisedRevision()).isPresent();
      forces = revision.isEmpty();
    } else {
      Way way = chooseWay(survivor, order, programs, starts, forcing.isPresent(), plan);
      raises = way == Way.RESTORED && programs.raisesRevisions();
      forces = way == Way.FORCED_IN_PLACE;
      // Some hosts have etcd's programs only while it runs.
      stage =
          programs
              .bringTool()
              .onlyIf(way == Way.RESTORED)
              .then(programs.bringEtcd().onlyIf(!forces));
      make = new OwnDataStaging(order, survivor, programs).actions(way);
    }
    Actions start = forcing.filter(any -> forces).orElse(downtime.start());
    Actions actions =
        new RestoreSequence(
                stage, downtime.stop(), make.then(swap.actions()), programs.removal().then(start))
            .remaining(order.gate(), swap.isDone());
    return new StandardRestore(survivor, raises, true, Optional.empty(), actions.addTo(plan));
  }

  /** Also adds the way's refusals and its price to the plan. */
  private static Way chooseWay(
      CheckedHost survivor,
      OwnDataOrder order,
      RestorePrograms programs,
      boolean starts,
      boolean forcesInPlace,
      Plan.Builder plan) {
    OwnDataRules rules =
        new OwnDataRules(
            labelOf(order.host()),
            programs.version(),
            programs.whyNoIsolatedEtcd(),
            programs.hasTool(),
            survivor.etcd().settings().orElseThrow().isOn("enable-v2"),
            forcesInPlace);
    Way way = rules.way();
    RestorePrerequisites.ownDataRefusals(rules.host(), survivor.facts(), way == Way.RESTORED)
        .forEach(plan::refuse);
    Optional<Refusal> refusal = rules.refusal(order.learners());
    // A program that cannot run tells no version, and has its refusal already.
    if (starts || rules.version().isPresent()) {
      refusal.ifPresent(why -> plan.refuse(why).add(new AvoidedByCopy(why.found())));
    }
    if (way == Way.RESTORED) {
      programs.describeTool(plan);
      programs.toolRefusals().forEach(plan::refuse);
    } else if (refusal.isEmpty()) {
      Version version = rules.version().orElseThrow();
      rules.price().ifPresent(plan::warn);
      ForceNewCluster.notes(version).forEach(plan::note);
      if (!rules.servesV2() && version.minor() >= 5) {
        plan.add(new RewindBumps());
      }
    }
    return way;
  }

  private static void describe(CheckedHost survivor, Plan.Builder plan) {
    plan.fact("data directory", survivor.paths().dataDir() + ", owner " + survivor.facts().owner());
    survivor.etcd().describe(plan);
  }

  /** Adds refusals to the plan, and returns whether the runtime can start etcd. */
  private static boolean checkStart(CheckedHost survivor, Plan.Builder plan) {
    Supplier<List<Refusal>> asked =
        Concurrently.supply(() -> survivor.etcd().startRefusals(!survivor.swap().isDone()));
    // Once the data is replaced, a refusal protects nothing, and the start itself tells more.
    Supplier<Optional<StartTrial>> trial =
        survivor.swap().isDone()
            ? Optional::empty
            : Concurrently.supply(() ->
                Reading.of(survivor.etcd()::tryStart)
                    .orNote("whether etcd would start on " + labelOf(survivor.host())));
    DataMounts.judge(survivor.host(), survivor.paths().dataDir(), DataFate.MOVED, plan);
    List<Refusal> refusals = asked.get();
    refusals.forEach(plan::refuse);
    Optional<StartTrial> tried = trial.get();
    if (tried.isPresent() && refusals.isEmpty()) {
      tell(tried.get(), plan);
    }
    return refusals.isEmpty();
  }

  private static void tell(StartTrial tried, Plan.Builder plan) {
    tried.obstacles().forEach(plan::refuse);
    tried.unproven().forEach(doubt -> plan.warn(doubt.found()));
    tried
        .lastWords()
        .map(
            "The survivor's etcd has last ended with \"%s\". Unless its data was the cause, correct that first, or the restored etcd ends too."
                ::formatted)
        .map(Caution::new)
        .ifPresent(plan::add);
    if (!tried.version().isEmpty()) {
      plan.add(new EtcdToStart(tried.version()));
    }
  }

  @Override
  public boolean inPlace() {
    return survivor.swap().isDone();
  }

  @Override
  public boolean serving() {
    return survivor.etcd().isServing();
  }

  @Override
  public void carryOut(RunContext run) {
    act.accept(run);
  }

  @Override
  public boolean fence(RunContext run) {
    survivor.etcd().forRestore(survivor.paths()).stop().act().accept(run);
    return true;
  }

  @Override
  public Optional<String> restoredDirectory() {
    return Optional.of(survivor.paths().dataDir());
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return ReadOnlyWork.run(() -> survivor.etcd().logged(phrases));
  }

  @Override
  public String state() {
    return "%s; %s.".formatted(survivor.swap().whereDataIs(), survivor.etcd().state());
  }
}
