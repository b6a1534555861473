package io.clusterrecovery;

import io.clusterrecovery.internal.journal.TaskLog;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that one step leaves to people. The tasks of a step within a step belong to both.
 *
 * <p>The tasks of a plan follow from its changes. They become tasks of the run when the first
 * change begins, or when the step succeeds without one; so a step that refuses leaves none.
 */
final class StepTasks {
  private final TaskLog log;
  private final String step;
  private final @Nullable StepTasks outer;
  private final Set<String> named;
  private final List<String> planned = new ArrayList<>();

  StepTasks(TaskLog log, String step, @Nullable StepTasks outer) {
    this.log = log;
    this.step = step;
    this.outer = outer;
    this.named = new LinkedHashSet<>(log.openOf(step));
  }

  synchronized void plan(List<String> tasks) {
    planned.addAll(tasks);
    named.addAll(tasks);
  }

  /** Makes the planned tasks of this step, and of the steps around it, tasks of the run. */
  void beforeChange() {
    if (outer != null) {
      outer.beforeChange();
    }
    commitPlanned();
  }

  void commitPlanned() {
    takePlanned().forEach(this::add);
  }

  void add(String task) {
    log.add(step, task);
    withOuter().forEach(tasks -> tasks.name(task));
  }

  void resolve(String task) {
    withOuter().forEach(tasks -> tasks.unplan(task));
    log.resolve(task);
  }

  synchronized List<String> remaining() {
    List<String> open = log.open();
    return named.stream().filter(task -> open.contains(task) || planned.contains(task)).toList();
  }

  private Stream<StepTasks> withOuter() {
    return outer == null ? Stream.of(this) : Stream.concat(Stream.of(this), outer.withOuter());
  }

  private synchronized List<String> takePlanned() {
    List<String> taken = List.copyOf(planned);
    planned.clear();
    return taken;
  }

  private synchronized void name(String task) {
    named.add(task);
  }

  private synchronized void unplan(String task) {
    planned.removeIf(task::equals);
  }
}
