package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Forcing;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A planned restore of {@link StandardMethod}, from a snapshot or from the survivor's own data. */
record StandardRestore(
    CheckedHost survivor, DataFate fate, boolean raisesRevisions, Consumer<RunContext> act)
    implements Restoration {

  static Restoration fromSnapshot(
      CheckedHost survivor, Order order, Optional<Path> tool, Plan.Builder plan) {
    EtcdRuntime etcd = survivor.etcd();
    RestorePaths paths = survivor.paths();
    DataSwap swap = survivor.swap();
    boolean hasTool = !survivor.facts().tool().path().isEmpty();
    Optional<TemporaryTool> brought =
        tool.<TemporaryTool>map(file -> new UploadedTool(file, paths.tool()))
            .or(() -> hasTool ? Optional.empty() : etcd.tool(paths.tool()));
    SnapshotStaging staging = new SnapshotStaging(order, swap, brought);

    describe(survivor, plan);
    staging.describe(plan);
    staging.refusals().forEach(plan::refuse);
    checkStart(survivor, DataFate.MOVED, plan);

    Downtime downtime = etcd.forRestore(paths);
    Actions actions =
        new RestoreSequence(staging.actions(), downtime.stop(), swap.actions(), downtime.start())
            .remaining(order.gate(), swap.isDone());
    return new StandardRestore(
        survivor, DataFate.MOVED, staging.raisesRevisions(), actions.addTo(plan));
  }

  static Restoration fromOwnData(CheckedHost survivor, OwnDataOrder order, Plan.Builder plan) {
    EtcdRuntime etcd = survivor.etcd();
    DataSwap swap = survivor.swap();
    String host = labelOf(order.host());

    describe(survivor, plan);
    Forcing forcing = etcd.force(order, swap, plan);
    boolean starts = checkStart(survivor, forcing.fate(), plan);
    if (!swap.hasBegun()) {
      RestorePrerequisites.ownDataRefusals(host, survivor.facts()).forEach(plan::refuse);
      Optional<Version> version = forcing.version();
      // A program that cannot run tells no version, and has its refusal already.
      if (starts || version.isPresent()) {
        ForceNewCluster.judge(host, version, order.learners(), plan);
      }
    }

    // A host without a tool gets that of etcd's own version, and own data needs 3.4 or 3.5.22.
    RestoreTool tool = survivor.facts().tool();
    if (tool.path().isEmpty()
        ? forcing.version().filter(known -> known.minor() < 5).isEmpty()
        : tool.raisesRevisions()) {
      plan.note(PlanNotes.REWIND_BUMPS.of(""));
    }
    Actions stop = etcd.forRestore(survivor.paths()).stop();
    Actions actions =
        new RestoreSequence(Actions.NONE, stop, forcing.replace(), forcing.start())
            .remaining(order.gate(), swap.isDone());
    return new StandardRestore(survivor, forcing.fate(), false, actions.addTo(plan));
  }

  private static void describe(CheckedHost survivor, Plan.Builder plan) {
    plan.fact("data directory", survivor.paths().dataDir() + ", owner " + survivor.facts().owner());
    survivor.etcd().describe(plan);
  }

  /** Adds refusals to the plan, and returns whether the runtime can start etcd. */
  private static boolean checkStart(CheckedHost survivor, DataFate fate, Plan.Builder plan) {
    Supplier<List<Refusal>> asked =
        Concurrently.supply(() -> survivor.etcd().startRefusals(!survivor.swap().isDone()));
    // Once the data is replaced, a refusal protects nothing, and the start itself tells more.
    Supplier<Optional<StartTrial>> trial =
        survivor.swap().isDone()
            ? Optional::empty
            : Concurrently.supply(
                () ->
                    Reading.of(survivor.etcd()::tryStart)
                        .orNote("whether etcd would start on " + labelOf(survivor.host())));
    DataMounts.judge(survivor.host(), survivor.paths().dataDir(), fate, plan);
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
        .map(PlanNotes.CAUTION::of)
        .ifPresent(plan::note);
    if (!tried.version().isEmpty()) {
      plan.note(PlanNotes.ETCD_VERSION.of(tried.version()));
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
    return "%s; %s.".formatted(survivor.swap().whereDataIs(fate), survivor.etcd().state());
  }
}
