package io.clusterrecovery.backup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Printable;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens a backup for a restore. Each setting can be given once. Not thread-safe. */
public final class BackupOpener {
  private final ClusterBackups backups;
  private final String backup;
  private @Nullable AgeKey key;
  private @Nullable Instant at;
  private boolean unsigned;
  private boolean otherHistory;

  BackupOpener(ClusterBackups backups, String backup) {
    this.backups = backups;
    this.backup = backup;
  }

  /** Sets the private key of one of the backup's recipients. Required. */
  public BackupOpener key(AgeKey key) {
    this.key = SetOnce.value("key", this.key, key);
    return this;
  }

  /**
   * Selects the last point of the backup's saved changes that is not after this time. The default
   * is the newest point, which moves on while a follower runs. The backup's own time selects it
   * without any changes. To resume a run, give the time of {@link OpenedBackup#point()}.
   */
  public BackupOpener at(Instant time) {
    this.at = SetOnce.value("at", this.at, time);
    return this;
  }

  /**
   * Accepts a backup without a signature file, or a site that pins no signer. A restore installs
   * keys and manifests as root, and anybody with the public key can make a backup. A wrong
   * signature, and one by a stranger, are still refused. Shown in plan and report.
   */
  public BackupOpener acceptUnsignedBackup() {
    this.unsigned = true;
    return this;
  }

  /**
   * Restores a backup that shares no known member with this cluster, such as a copy's, in place of
   * this cluster's own data. A run with an accepted plan does not need this.
   */
  public BackupOpener acceptOtherHistory() {
    this.otherHistory = true;
    return this;
  }

  /**
   * Fetches the backup, checks its signature, reads it to its end, and adds its saved changes.
   * Changes nothing.
   *
   * @throws RefusedException if the backup is missing, damaged, of another cluster or signer, or
   *     made for another key
   */
  public OpenedBackup open() {
    return open(RunContext.standalone());
  }

  /** Opens the backup as {@link #open()} does, and tells the run's listener of the progress. */
  public OpenedBackup open(RunContext run) {
    AgeKey given = SetOnce.required("key(…)", key);
    StoredBackup stored = backups.find(backup);
    Optional<Refusal> problem = stored.backup().problem();
    if (problem.isPresent() && !(unsigned && problem.get().code() == Code.BACKUP_UNSIGNED)) {
      throw new RefusedException(problem.get(), null);
    }
    WantedPoint wanted =
        WantedPoint.of(
            stored, backups.settings().trust(), Optional.ofNullable(at), run.clock().now());
    FetchedBackup fetched = FetchedBackup.of(stored, backups.settings(), given, run);
    try {
      OpenedBackup opened =
          new OpenedBackup(backups, fetched, fetched.prepare(wanted, run), otherHistory);
      backups.cluster().share(OpenedBackups.class, OpenedBackups::new).add(fetched, opened);
      return opened;
    } catch (RuntimeException e) {
      fetched.close();
      throw e;
    }
  }

  @Override
  public String toString() {
    return Printable.line("opener of " + backup);
  }
}
