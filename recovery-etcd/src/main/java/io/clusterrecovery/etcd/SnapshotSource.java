package io.clusterrecovery.etcd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import java.nio.file.Path;

/**
 * Gives a restore its snapshot from somewhere else than a plain file, such as an encrypted backup.
 * {@code toString()} names it in messages.
 */
@FunctionalInterface
public interface SnapshotSource {
  /**
   * Provides the snapshot for one plan or one step, and adds to the plan what is known of its
   * origin. A temporary file goes at the step's end: see {@link RunContext#atEnd}.
   *
   * @return the file on this machine
   * @throws RefusedException if there is no snapshot that may be restored
   */
  Path open(RunContext run, Plan.Builder plan);

  /**
   * Protects a safety snapshot that the restore has just saved, as well as this source is
   * protected.
   *
   * @return the file that is kept; by default the same one
   */
  default Path protect(Path safetySnapshot) {
    return safetySnapshot;
  }
}
