package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Saves a snapshot of a healthy etcd to this machine at the end of a recovery. Older backups are
 * from the cluster before the restore.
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

  private EtcdBackup(EtcdCluster cluster, Path folder) {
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
    return new EtcdBackup(requireNonNull(cluster, "cluster"), requireNonNull(folder, "folder"));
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
        Change.of("backup", "save a snapshot", folder.toString(), "none of this run", "" + file);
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
    Snapshot.save(cluster, file);
  }

  @Override
  public String toString() {
    return "snapshot of " + cluster + " into " + folder;
  }
}
