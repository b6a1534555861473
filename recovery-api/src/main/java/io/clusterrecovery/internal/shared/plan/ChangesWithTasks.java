package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

/**
 * The changes of a result, with the tasks that they leave to people and further facts. The results
 * are released records, and a further component would break callers that take them apart by a
 * record pattern. Immutable.
 */
public final class ChangesWithTasks extends AbstractList<Change> {
  private final List<Change> changes;
  private final List<String> tasks;

  private final Optional<Record> facts;

  private ChangesWithTasks(List<Change> changes, List<String> tasks, Optional<Record> facts) {
    this.facts = facts;
    this.changes = List.copyOf(changes);
    this.tasks = List.copyOf(tasks);
  }

  /** {@return the changes and open tasks of a step so far} */
  public static List<Change> of(RunContext run) {
    return new ChangesWithTasks(run.changed(), run.remaining(), Optional.empty());
  }

  /** {@return the same with facts, which {@link #factsOf} gives back} */
  public static List<Change> of(RunContext run, Record facts) {
    return new ChangesWithTasks(run.changed(), run.remaining(), Optional.of(facts));
  }

  public static <T extends Record> Optional<T> factsOf(List<Change> changes, Class<T> type) {
    return changes instanceof ChangesWithTasks with
        ? with.facts.filter(type::isInstance).map(type::cast)
        : Optional.empty();
  }

  /** {@return an immutable copy that keeps the tasks and the facts} */
  public static List<Change> copyOf(List<Change> changes) {
    return new ChangesWithTasks(changes, tasksOf(changes), factsOf(changes, Record.class));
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
