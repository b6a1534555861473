package io.clusterrecovery.internal.journal;

import io.clusterrecovery.internal.shared.plan.Task;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that one step leaves to people. The tasks of a step within a step belong to both.
 *
 * <p>The tasks of a plan follow from its changes. They become tasks of the run when the first
 * change begins, or when the step succeeds without one; so a step that refuses leaves none.
 */
public final class StepTasks {
  private final Supplier<TaskLog> log;
  private final String step;
  private final @Nullable StepTasks outer;
  private final Set<String> named;
  private final List<Task> planned = new ArrayList<>();

  public StepTasks(Supplier<TaskLog> log, String step, @Nullable StepTasks outer) {
    this.log = log;
    this.step = step;
    this.outer = outer;
    this.named = new LinkedHashSet<>(log.get().openOf(step));
  }

  public synchronized void plan(List<Task> tasks) {
    planned.addAll(tasks);
    tasks.forEach(task -> named.add(task.text()));
  }

  /** Makes the planned tasks of this step, and of the steps around it, tasks of the run. */
  public void beforeChange() {
    if (outer != null) {
      outer.beforeChange();
    }
    commitPlanned();
  }

  public void commitPlanned() {
    takePlanned().forEach(this::add);
  }

  public void add(Task task) {
    log.get().add(step, task);
    withOuter().forEach(tasks -> tasks.name(task.text()));
  }

  public void replace(String subject, List<String> found) {
    Map<String, String> shortened = log.get().replace(step, subject, found);
    withOuter().forEach(tasks -> tasks.replaced(subject, found, shortened));
  }

  private synchronized void replaced(
      String subject, List<String> found, Map<String, String> shortened) {
    plan(takePlanned().stream().flatMap(task -> task.without(subject::equals).stream()).toList());
    named.addAll(named.stream().map(task -> shortened.getOrDefault(task, task)).toList());
    named.addAll(found);
  }

  public void resolve(String task) {
    withOuter().forEach(tasks -> tasks.unplan(task));
    log.get().resolve(task);
  }

  public synchronized List<String> remaining() {
    List<String> open =
        Stream.concat(log.get().open().stream(), planned.stream().map(Task::text)).toList();
    return named.stream().filter(open::contains).toList();
  }

  private Stream<StepTasks> withOuter() {
    return outer == null ? Stream.of(this) : Stream.concat(Stream.of(this), outer.withOuter());
  }

  private synchronized List<Task> takePlanned() {
    List<Task> taken = List.copyOf(planned);
    planned.clear();
    return taken;
  }

  private synchronized void name(String task) {
    named.add(task);
  }

  private synchronized void unplan(String task) {
    planned.removeIf(each -> each.text().equals(task));
  }
}
