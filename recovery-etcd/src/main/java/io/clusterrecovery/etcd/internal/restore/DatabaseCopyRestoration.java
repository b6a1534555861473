package io.clusterrecovery.etcd.internal.restore;

import static java.util.Objects.requireNonNull;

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
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/**
 * Restores a copy of the survivor's database as the method restores a snapshot. The copy is made
 * after the gate, with etcd stopped. This machine checks its pages, and the restore tool bumps its
 * revisions. The survivor's data stays in place until all of that has succeeded.
 */
final class DatabaseCopyRestoration implements Restoration {
  private final RestoreSettings settings;
  private final Order order;
  private final SurvivorFence fence;
  private final RestoreMethod.Gate again;
  private Restoration restoration;

  private DatabaseCopyRestoration(
      RestoreSettings settings,
      Order order,
      SurvivorFence fence,
      RestoreMethod.Gate again,
      Restoration planned) {
    this.settings = settings;
    this.order = order;
    this.fence = fence;
    this.again = again;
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
      SurvivorData own,
      BiFunction<Snapshot, RestoreMethod.Gate, Order> order,
      RestoreMethod.Gate gate,
      RestoreMethod.Gate again,
      RunContext run,
      Plan.Builder plan) {
    Snapshot expected = expected(own);
    Plan.Builder inner = Plan.of("restore", settings.survivor().name());
    Restoration planned = survivor.prepare(order.apply(expected, again), run, inner);
    SurvivorFence fence = SurvivorFence.prepare(settings, run, plan);
    if (!planned.inPlace()) {
      if (own instanceof SurvivorData.Unread unread
          && !SurvivorFence.isBy(run.runId(), settings.survivor())) {
        plan.refuse(RestoreRules.unreadDatabase(unread));
      }
      plan.warn(
          "A database lacks the writes that were only in etcd's log: usually those of the last tenth of a second, and more if it is out of step. It has no checksum, so damage inside a value stays unseen.");
      gate.changes().forEach(plan::change);
      fence.changes().forEach(plan::change);
      plan.change(copying(settings.survivor()));
    }
    plan.addAll(inner.build());
    return new DatabaseCopyRestoration(
        settings, order.apply(expected, gate), fence, again, planned);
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
      AtomicReference<Snapshot> copy = new AtomicReference<>();
      Path file = folder.file("db");
      run.change(copying(order.host()), () -> copy.set(copy(file, run)));
      Plan.Builder plan = Plan.of("restore", order.host().name());
      restoration =
          settings
              .method()
              .prepare(
                  new Order(
                      order.host(),
                      requireNonNull(copy.get()),
                      order.memberName(),
                      order.peerUrl(),
                      order.token(),
                      order.revisionBump(),
                      again),
                  run,
                  plan);
      InnerSteps.requireNone(plan.build().refusals(), run);
      restoration.carryOut(run);
    } catch (IOException e) {
      throw run.failure(
          Code.FILE_UNWRITABLE,
          "The database cannot be copied to this machine: %s.".formatted(FailureText.of(e)),
          "Free some space in the folder for temporary files.",
          e);
    }
  }

  /** An interrupted attempt may have moved the old data aside already. */
  private Snapshot copy(Path file, RunContext run) {
    RemoteHost host = order.host();
    String directory = restoration.restoredDirectory().orElseThrow();
    String runFolder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, directory, "localhost", runFolder);
    String data =
        facts.hasMember()
            ? directory
            : RestorePaths.of(directory, runFolder, facts.runFolderOnSameDevice()).oldData() + "-1";
    host.download(HostDatabase.path(data), file, run::transferred);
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
