package io.clusterrecovery.internal.journal;

import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.stored.StoredTasks;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that a run leaves to people; with a journal they outlive the process.
 *
 * <p>They are values in the journal, and not lines of a new kind: a run does not depend on them, so
 * an earlier version can resume it.
 */
public final class TaskLog {
  /** The detail is the step's name, a line end, and the task. The keys of steps have a slash. */
  private static final String OPENED = "task";

  /** The detail is the task. */
  private static final String RESOLVED = "task-resolved";

  /** The detail is {@link StoredTasks#write}. The last line for a text counts. */
  private static final String SUBJECTS = "task-subjects";

  /** The open tasks that have subjects, by their texts. */
  private final Map<String, Task> subjects = new HashMap<>();

  /** Each open task, with the steps that have named it. */
  private final Map<String, Set<String>> open = new LinkedHashMap<>();

  private final @Nullable Journal journal;

  /** Reads the tasks that the journal has, and adds to it. */
  public TaskLog(@Nullable Journal journal) {
    this.journal = journal;
    if (journal != null) {
      journal.entries().stream().filter(TaskLog::isTask).forEach(this::apply);
    }
  }

  public static boolean isTask(JournalEntry entry) {
    return entry.kind() == JournalEntry.Kind.VALUE
        && List.of(OPENED, RESOLVED, SUBJECTS).contains(entry.key());
  }

  /** {@return the open tasks, the oldest first} */
  public synchronized List<String> open() {
    return List.copyOf(open.keySet());
  }

  /** {@return the open tasks that this step has named} */
  public synchronized List<String> openOf(String step) {
    return open.keySet().stream().filter(task -> isNamed(step, task)).toList();
  }

  public synchronized void add(String step, Task task) {
    setSubjects(subjects.getOrDefault(task.text(), task).and(task));
    openFor(step, task.text());
  }

  /**
   * Makes these the only tasks about a subject. New lines come first, so a crash loses no task.
   *
   * @return for each task that stays open for other subjects, its new text by its old one
   */
  public synchronized Map<String, String> replace(String step, String subject, List<String> tasks) {
    tasks.forEach(text -> add(step, Task.about(subject, text)));
    Map<String, String> shortened = new HashMap<>();
    for (String text : open()) {
      if (!tasks.contains(text)) {
        close(text, subject).ifPresent(rest -> shortened.put(text, rest));
      }
    }
    return shortened;
  }

  private Optional<String> close(String text, String subject) {
    Task earlier =
        StoredTasks.fitsEarlier(subject, text) ? Task.about(subject, text) : Task.of(text);
    Optional<Task> rest = subjects.getOrDefault(text, earlier).without(subject::equals);
    if (rest.isPresent() && rest.get().text().equals(text)) {
      setSubjects(rest.get());
    } else {
      rest.ifPresent(task -> open.getOrDefault(text, Set.of()).forEach(step -> add(step, task)));
      resolve(text);
    }
    return rest.map(Task::text);
  }

  private void setSubjects(Task task) {
    if (!task.parts().isEmpty() && !task.equals(subjects.put(task.text(), task))) {
      append(SUBJECTS, StoredTasks.write(task));
    }
  }

  private void openFor(String step, String task) {
    if (!isNamed(step, task)) {
      name(step, task);
      append(OPENED, step + "\n" + task);
    }
  }

  public synchronized void resolve(String task) {
    if (open.remove(task) != null) {
      subjects.remove(task);
      append(RESOLVED, task);
    }
  }

  private boolean isNamed(String step, String task) {
    return open.getOrDefault(task, Set.of()).contains(step);
  }

  private void name(String step, String task) {
    open.computeIfAbsent(task, first -> new LinkedHashSet<>()).add(step);
  }

  private void apply(JournalEntry entry) {
    String detail = entry.detail();
    if (entry.key().equals(RESOLVED)) {
      open.remove(detail);
      subjects.remove(detail);
    } else if (entry.key().equals(SUBJECTS)) {
      Task task = StoredTasks.read(detail);
      subjects.put(task.text(), task);
    } else {
      int end = detail.indexOf('\n');
      name(detail.substring(0, Math.max(end, 0)), detail.substring(end + 1));
    }
  }

  private void append(String key, String detail) {
    if (journal != null) {
      journal.append(JournalEntry.Kind.VALUE, key, detail);
    }
  }
}
