package io.clusterrecovery.etcd;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.screen.RemainingTasks;
import java.util.List;

/**
 * A restore that was rolled back.
 *
 * @param undone the run of that restore
 * @param changed the changes of this call; empty if the restore had been rolled back before
 * @param remaining the tasks that people must still do
 */
public record RollbackResult(RunId undone, List<Change> changed, List<String> remaining) {

  /** Copies the lists. */
  public RollbackResult {
    changed = List.copyOf(changed);
    remaining = List.copyOf(remaining);
  }

  @Override
  public String toString() {
    String text = "restore of run %s rolled back%s".formatted(undone, Change.lines(changed));
    return RemainingTasks.after(text, remaining());
  }
}
