package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.RestoreMethod.Undo.Stage;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.mounts.MountObserver;
import io.clusterrecovery.etcd.internal.mounts.MountRules;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.Optional;

/**
 * Puts back the data that a restore has moved or copied, while nothing uses it.
 *
 * @param host the survivor
 * @param paths where the restore's run has what
 * @param facts what is there
 */
public record DataUndo(RemoteHost host, RestorePaths paths, HostFacts facts) {

  /** Looks where the data is. The plan is refused while the data is still being copied. */
  public static DataUndo of(RemoteHost host, String dataDir, RunId undone, Plan.Builder plan) {
    String runFolder = RunFolder.of(undone);
    HostFacts facts = HostFacts.of(host, dataDir, "localhost", runFolder);
    if (facts.isCopying()) {
      plan.refuse(CopyLock.refusal(labelOf(host)));
    }
    return new DataUndo(
        host, RestorePaths.of(dataDir, runFolder, facts.runFolderOnSameDevice()), facts);
  }

  /** {@return the same without a plan; empty if the data directory is unknown} */
  public static Optional<DataUndo> find(RemoteHost host, RestoreMethod method, RunId undone) {
    return method
        .dataDirectory(host)
        .map(path -> of(host, path, undone, Plan.of("look", host.name())));
  }

  /** {@return the folder in which the restore keeps the old data} */
  public String oldData() {
    return paths.firstOldData();
  }

  public Stage stage() {
    if (!facts.hasMovedData()) {
      return Stage.NOT_MOVED;
    }
    return facts.hasMember() ? Stage.RESTORED : Stage.MOVED_ASIDE;
  }

  public boolean isMoved() {
    return stage() != Stage.NOT_MOVED;
  }

  public boolean isRestored() {
    return stage() == Stage.RESTORED;
  }

  /** {@return whether an earlier attempt of the rollback has moved the restored data out} */
  public boolean hasMovedOut() {
    return host.read(undone(paths) + "-1/manifest").isPresent();
  }

  /** The restored data has to move aside, and a mount inside it cannot. */
  public void refuseIfMounted(Plan.Builder plan) {
    MountRules.undoRefusals(labelOf(host), MountObserver.at(host, paths.dataDir()), oldData())
        .forEach(plan::refuse);
  }

  /** Data beside what was restored and never moved in is nobody's of this run. */
  public void refuseIfMixedUp(Plan.Builder plan) {
    if (isRestored()) {
      refuseIfMounted(plan);
    }
    if (isRestored() && facts.hasRestoredAside()) {
      plan.refuse(
          Code.VERIFICATION_FAILED,
          "%s has data in %s that the restore did not put there."
              .formatted(labelOf(host), paths.dataDir()),
          "Find out who wrote it, and move it away. The old data is in " + oldData() + ".");
    }
  }

  /**
   * Plans the rollback: stop, move the restored data out and the old data back, start.
   *
   * @param moveBack puts the old data into the empty data directory
   */
  public Undo prepare(RunId undone, Downtime downtime, Runnable moveBack, Plan.Builder plan) {
    Actions actions =
        Actions.unplanned(run -> RestoreCommand.end(host, undone))
            // Only the start needs the run's look at the other members.
            .then(Actions.unplanned(run -> Permissions.of(run).setCheckDue(false)))
            .then(downtime.stop())
            .then(Actions.of(moveOut(), run -> moveRestoredOut()).onlyIf(isRestored()))
            .then(Actions.of(moveBack(), run -> moveBack.run()).onlyIf(isMoved()))
            .then(Actions.unplanned(run -> Permissions.of(run).setCheckDue(true)))
            .then(downtime.start())
            .then(Actions.unplanned(run -> dropAside()));
    return new Undo(stage(), actions.addTo(plan));
  }

  void moveOldBack() {
    runScript("moving etcd's old data back", DataDirectoryScripts.MOVE_BACK);
  }

  /** Moves restored data out of the way again. To another file system, that is a copy. */
  public void moveRestoredOut() {
    String what = "restored, moved aside by a rollback";
    CopyLock.run(
        host,
        "moving the restored data aside",
        DataDirectoryScripts.MOVE,
        paths.dataDir(),
        undone(paths),
        what);
  }

  /** Removes what was never moved in, and the programs that a restore may have left. */
  public void dropAside() {
    runScript("removing unused restored data", DataDirectoryScripts.DROP_ASIDE);
    RestorePrograms.remove(host, paths);
  }

  /** Whether the unit that runs etcd, or its pod, ran before the restore stopped it. */
  public boolean ranBefore() {
    return DataDirectoryScripts.ranBefore(host, paths.unitState());
  }

  /**
   * {@return whether etcd was stopped, and had no data, before the restore} Its start would found
   * an empty cluster.
   */
  public boolean wasStoppedEmpty() {
    return host.read(paths.firstOldData() + "/none").isPresent() && !ranBefore();
  }

  /** {@return whether the restore has come to its stop of etcd} */
  public boolean wasStopped() {
    return host.read(paths.unitState()).isPresent();
  }

  private void runScript(String action, String script) {
    runChecked(host, action, DataDirectoryScripts.command(script, paths));
  }

  /** {@return where the restored data goes} The move appends a number. */
  private static String undone(RestorePaths paths) {
    return paths.restored() + "-undone";
  }

  private Change moveOut() {
    String to = undone(paths.shown()) + "-1";
    return change("move-out", "move the restored data aside", paths.dataDir() + "/member", to);
  }

  private Change moveBack() {
    String from = paths.shown().firstOldData();
    return change("move-back", "move the old data back", from, paths.dataDir() + "/member");
  }

  /** A change of a rollback on that host. */
  public Change change(String id, String what, String from, String to) {
    return Change.of("rollback/" + id + "@" + host.name(), what, host.name(), from, to);
  }
}
