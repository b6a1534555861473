package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import java.util.AbstractList;
import java.util.List;

/**
 * The changes of a result, with the tasks that they leave to people. The results are released
 * records, and a further component would break callers that take them apart by a record pattern.
 * Immutable.
 */
public final class ChangesWithTasks extends AbstractList<Change> {
  private final List<Change> changes;
  private final List<String> tasks;

  private ChangesWithTasks(List<Change> changes, List<String> tasks) {
    this.changes = List.copyOf(changes);
    this.tasks = List.copyOf(tasks);
  }

  /** {@return the changes and open tasks of a step so far} */
  public static List<Change> of(RunContext run) {
    return new ChangesWithTasks(run.changed(), run.remaining());
  }

  /** {@return an immutable copy that keeps the tasks} */
  public static List<Change> copyOf(List<Change> changes) {
    return new ChangesWithTasks(changes, tasksOf(changes));
  }

  public static List<String> tasksOf(List<Change> changes) {
    return changes instanceof ChangesWithTasks with ? with.tasks : List.of();
  }

  @Override
  public Change get(int index) {
    return changes.get(index);
  }

  @Override
  public int size() {
    return changes.size();
  }
}
