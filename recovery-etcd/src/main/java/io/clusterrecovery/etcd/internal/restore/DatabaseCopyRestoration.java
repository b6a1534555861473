package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.platform.DatabaseCopyRules;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Restores a copy of the survivor's database as the method restores a snapshot. The copy is made
 * after the gate, with etcd stopped. This machine checks its pages, and the restore tool bumps its
 * revisions. The survivor's data stays in place until all of that has succeeded.
 *
 * <p>It is for a log that cannot be used, so the plan counts the writes that only the log has. The
 * run keeps the copy as its safety snapshot.
 */
final class DatabaseCopyRestoration implements Restoration {

  private static final String COPY_ON_HOST =
      HostScripts.load(DatabaseCopyRestoration.class, "copy-database.sh");

  /** Its disk writes the whole database. */
  private static final Duration COPY_LIMIT = Duration.ofMinutes(15);

  private final RestoreSettings settings;
  private final Order order;

  /** Makes the order for the copy, once that exists. */
  private final Function<Snapshot, Order> orderFor;

  private final SurvivorFence fence;

  private Restoration restoration;

  private DatabaseCopyRestoration(
      RestoreSettings settings,
      Order order,
      Function<Snapshot, Order> orderFor,
      SurvivorFence fence,
      Restoration planned) {
    this.settings = settings;
    this.order = order;
    this.orderFor = orderFor;
    this.fence = fence;
    this.restoration = planned;
  }

  /**
   * Plans it.
   *
   * @param order makes the order for a snapshot and a gate
   * @param again a gate without fences, for the proof directly before the data is swapped
   */
  static Restoration prepare(
      RestoreSettings settings,
      SurvivorInventory survivor,
      RestoreObservation found,
      BiFunction<Snapshot, RestoreMethod.Gate, Order> order,
      RestoreMethod.Gate gate,
      RestoreMethod.Gate again,
      RunContext run,
      Plan.Builder plan) {
    SurvivorData own = found.own();
    Supplier<LeftOutWrites> leftOut =
        Concurrently.supply(() -> LeftOutWrites.read(settings.survivor(), own));
    Snapshot expected = expected(own);
    Plan.Builder inner = Plan.of("restore", settings.survivor().name());
    Restoration planned = survivor.prepare(order.apply(expected, again), run, inner);
    SurvivorFence fence = SurvivorFence.prepare(settings, run, plan);

    if (!planned.inPlace()) {
      if (own instanceof SurvivorData.Unread unread
          && !(SurvivorFence.isBy(run.runId(), settings.survivor())
              && (unread.damaged() || canReadOldData(planned, settings.survivor(), run)))) {
        plan.refuse(RestoreRules.unreadDatabase(unread));
      }
      DatabaseCopyRules.findObstacles(labelOf(settings.survivor()), inner.build(), own.size())
          .forEach(plan::refuse);
      leftOut.get().tell(settings, plan);
      if (own instanceof SurvivorData.Unread unread && unread.damaged()) {
        tellEarlierCopy(settings, run, plan);
      }
      gate.changes().forEach(plan::change);
      fence.changes().forEach(plan::change);
      plan.change(copying(settings.survivor()));
    }
    plan.addAll(inner.build());
    return new DatabaseCopyRestoration(
        settings, order.apply(expected, gate), copy -> order.apply(copy, again), fence, planned);
  }

  /** The refusal of damaged data advises a snapshot, and this one is likely the newest. */
  private static void tellEarlierCopy(RestoreSettings settings, RunContext run, Plan.Builder plan) {
    SafetySnapshots.findEarlier(settings, run.runId(), "before")
        .ifPresent(saved ->
            plan.warn(
                "This run has saved the database at revision %s, before it was damaged. Roll the run back, and restore that snapshot: %s"
                    .formatted(saved.revision(), saved.file().orElseThrow())));
  }

  /** The method plans by the size of the file, which does not exist yet. */
  private static Snapshot expected(SurvivorData own) {
    KubernetesContents kubernetes = new KubernetesContents(own.identity(), own.newest(), List.of());
    SnapshotContents contents =
        new SnapshotContents(
            own.size(),
            "",
            own.revision(),
            0,
            0,
            false,
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            own.members(),
            List.of(),
            List.of(),
            kubernetes);
    return new Snapshot(Path.of("db"), own.size(), "", Snapshot.Checksum.ABSENT, contents);
  }

  private static Change copying(RemoteHost host) {
    return Change.of(
        "restore/copy-database@" + host.name(),
        "copy the database, and check its pages",
        host.name(),
        "member/snap/db",
        "a temporary file on this machine");
  }

  @Override
  public void carryOut(RunContext run) {
    if (inPlace()) {
      restoration.carryOut(run);
      return;
    }

    order.gate().pass(run, fence.changes());
    // The method passes a second gate before it replaces the data.
    Permissions.of(run).setCheckDue(false);
    fence.carryOut(run);
    try (PrivateFolder folder = PrivateFolder.create()) {
      run.change(copying(order.host()), () -> stage(folder.file("db"), run));
      restoration.carryOut(run);
    } catch (IOException e) {
      throw run.failure(
          Code.FILE_UNWRITABLE,
          "The database cannot be copied to this machine: %s.".formatted(FailureText.of(e)),
          "Free some space in the folder for temporary files.",
          e);
    }
  }

  /**
   * The database crosses the link once, for its check. The host puts its own copy where the method
   * uploads a snapshot to, so that upload only compares the digests.
   */
  private void stage(Path file, RunContext run) {
    String data = findOldData(restoration.restoredDirectory().orElseThrow(), order.host(), run);
    Snapshot copy = fetch(data, file, run);
    SafetySnapshots.keepAsBefore(settings, copy, run);
    boolean guarded = restoration.whyOldMembersMayServe().isEmpty();
    Plan.Builder plan = Plan.of("restore", order.host().name());
    restoration = settings.method().prepare(orderFor.apply(copy), run, plan);
    InnerSteps.requireNone(plan.build().refusals(), run);
    Optional<String> unguarded = restoration.whyOldMembersMayServe();
    if (guarded && unguarded.isPresent()) {
      throw run.failure(
          Code.PLAN_DRIFTED,
          "The accepted plan keeps the old members out, but by now %s.".formatted(unguarded.get()),
          "The next plan says what the restore does without that.",
          null);
    }
    runChecked(
        order.host(),
        "copying etcd's database",
        HostScripts.sh(COPY_ON_HOST, HostDatabase.path(data), RunFolder.of(run.runId()))
            .asRoot()
            .limit(COPY_LIMIT));
  }

  /** An interrupted attempt may have moved the old data aside already. */
  private static String findOldData(String directory, RemoteHost host, RunContext run) {
    String runFolder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, directory, "localhost", runFolder);
    return facts.hasMember()
        ? directory
        : RestorePaths.of(directory, runFolder, facts.runFolderOnSameDevice()).firstOldData();
  }

  private static boolean canReadOldData(Restoration planned, RemoteHost host, RunContext run) {
    return SurvivorData.in(
            host, () -> planned.restoredDirectory().map(data -> findOldData(data, host, run)))
        instanceof SurvivorData.Read;
  }

  private Snapshot fetch(String data, Path file, RunContext run) {
    order.host().download(HostDatabase.path(data), file, run::transferred);
    try {
      return Snapshot.inspect(file);
    } catch (RefusedException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      throw run.failure(
          Code.DATA_DAMAGED,
          "The copy of the database does not pass the check. " + e.found(),
          "Roll this run back, and restore from a snapshot.",
          e);
    }
  }

  @Override
  public boolean fence(RunContext run) {
    return restoration.fence(run);
  }

  @Override
  public boolean inPlace() {
    return restoration.inPlace();
  }

  @Override
  public boolean serving() {
    return restoration.serving();
  }

  @Override
  public boolean raisesRevisions() {
    return restoration.raisesRevisions();
  }

  @Override
  public Optional<String> whyOldMembersMayServe() {
    return restoration.whyOldMembersMayServe();
  }

  @Override
  public Optional<String> restoredDirectory() {
    return restoration.restoredDirectory();
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return restoration.logged(phrases);
  }

  @Override
  public String state() {
    return restoration.state();
  }
}
