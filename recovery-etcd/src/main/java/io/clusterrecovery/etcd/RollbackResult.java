package io.clusterrecovery.etcd;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemainingTasks;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.plan.ChangesWithTasks;
import java.util.List;

/**
 * A restore that was rolled back.
 *
 * @param undone the run of that restore
 * @param changed the changes of this call; empty if the restore had been rolled back before
 */
public record RollbackResult(RunId undone, List<Change> changed) {

  /** Copies the list. */
  public RollbackResult {
    changed = ChangesWithTasks.copyOf(changed);
  }

  /**
   * {@return the tasks that people must still do} A copy of this result keeps them only if it is
   * made with the list from {@link #changed()} itself.
   */
  public List<String> remaining() {
    return ChangesWithTasks.tasksOf(changed);
  }

  @Override
  public String toString() {
    String text = "restore of run %s rolled back%s".formatted(undone, Change.lines(changed));
    return RemainingTasks.after(text, remaining());
  }
}
