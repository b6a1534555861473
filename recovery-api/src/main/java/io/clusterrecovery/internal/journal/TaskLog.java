package io.clusterrecovery.internal.journal;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
        && (entry.key().equals(OPENED) || entry.key().equals(RESOLVED));
  }

  /** {@return the open tasks, the oldest first} */
  public synchronized List<String> open() {
    return List.copyOf(open.keySet());
  }

  /** {@return the open tasks that this step has named} */
  public synchronized List<String> openOf(String step) {
    return open.keySet().stream().filter(task -> isNamed(step, task)).toList();
  }

  public synchronized void add(String step, String task) {
    if (!isNamed(step, task)) {
      name(step, task);
      append(OPENED, step + "\n" + task);
    }
  }

  public synchronized void resolve(String task) {
    if (open.remove(task) != null) {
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
