package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.etcd.internal.shared.OpenShift4Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Saves a snapshot of a healthy etcd to this machine at the end of a recovery. Older snapshots are
 * from the cluster before the restore. The file is no backup: it lacks the masters' keys, and is
 * not encrypted.
 *
 * <ol>
 *   <li>Reads etcd's current revision with quorum. Refuses if there is no quorum.
 *   <li>Takes a snapshot as {@link Snapshot#save} does, as {@code RUN-recovered.db}, mode 0600.
 *   <li>Inspects the snapshot: it must be undamaged, and must contain the revision that was read
 *       before.
 * </ol>
 *
 * <p>A resumed run keeps the snapshot that it has saved already. Immutable and thread-safe.
 */
public final class EtcdBackup implements RecoveryStep<Snapshot> {
  private static final String OPERATION = "keep a fresh snapshot";

  private final EtcdCluster cluster;
  private final Path folder;
  private final Optional<RemoteHost> openShift;

  private EtcdBackup(EtcdCluster cluster, Path folder, Optional<RemoteHost> openShift) {
    this.openShift = openShift;
    this.cluster = cluster;
    this.folder = folder;
  }

  /**
   * {@return the step that saves a snapshot of this etcd}
   *
   * @param cluster the cluster; its first endpoint sends the snapshot
   * @param folder the folder for the snapshot; created if it does not exist
   */
  public static EtcdBackup of(EtcdCluster cluster, Path folder) {
    return new EtcdBackup(
        requireNonNull(cluster, "cluster"), requireNonNull(folder, "folder"), Optional.empty());
  }

  /**
   * {@return this step for OpenShift 4.12 and later, whose restore needs two files} It also saves
   * {@code snapshot_RUN.db} and {@code static_kuberesources_RUN.tar.gz}, by {@link
   * OpenShift4Snapshot}. If that fails, it becomes a remaining task.
   */
  public EtcdBackup withOpenShiftFilesFrom(RemoteHost master) {
    return new EtcdBackup(cluster, folder, Optional.of(master));
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  /**
   * Saves a snapshot now.
   *
   * @return the snapshot, as inspected
   * @throws RefusedException if etcd does not answer, or the folder is not writable
   * @throws StepFailedException if the snapshot is older than the revision that was read before
   */
  public Snapshot keep() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<Snapshot> prepare(RunContext run) {
    Path file = folder.resolve(run.runId() + "-recovered.db");
    Plan.Builder plan = Plan.of(OPERATION, cluster.toString());
    if (Files.exists(file)) {
      Snapshot kept = Snapshot.inspect(file);
      return new Prepared<>(
          plan.note("this run has saved it already: " + kept).build(), acting -> kept);
    }
    long revision = EtcdStore.of(cluster).revision();
    Change change =
        Change.of(
            "backup",
            "save a snapshot",
            folder.toString(),
            "none of this run",
            "" + folder.resolve("RUN-recovered.db"));
    plan.note("etcd is at revision " + revision).change(change);
    return new Prepared<>(plan.build(), acting -> saved(file, revision, change, acting.at("etcd")));
  }

  private Snapshot saved(Path file, long revision, Change change, RunContext run) {
    run.change(change, () -> save(file, run));
    Snapshot saved = Snapshot.inspect(file);
    // An etcd that was never written to is at revision 1, and its database has no revision.
    if (Math.max(1, saved.contents().revision()) < revision) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "The snapshot ends at revision %s, but etcd was already at revision %s when the SDK asked for it."
              .formatted(saved.contents().revision(), revision),
          "The member that sent the snapshot is behind the others. Check its health, then take a snapshot by hand.",
          null);
    }
    return saved;
  }

  private void save(Path file, RunContext run) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw run.failure(
          Code.FILE_UNWRITABLE,
          "The folder %s cannot be created: %s.".formatted(folder, FailureText.of(e, folder)),
          "Give another folder.",
          e);
    }
    // A resumed run looks for the plain snapshot, so that comes last.
    openShift.ifPresent(master -> savePair(master, run));
    Snapshot.save(cluster, file);
  }

  private void savePair(RemoteHost master, RunContext run) {
    String again =
        "Run cluster-backup.sh on a master when the operators are stable, and keep both of its files. ";
    try {
      OpenShift4Snapshot.save(
              master,
              folder.resolve("snapshot_" + run.runId() + ".db"),
              folder.resolve("static_kuberesources_" + run.runId() + ".tar.gz"),
              run)
          .ifPresent(why -> run.remains(again + "It ran only with --force: " + why));
    } catch (RecoveryException e) {
      run.stopIfInterrupted();
      run.remains(again + e.found());
    }
  }

  @Override
  public String toString() {
    return "snapshot of " + cluster + " into " + folder;
  }
}
