package io.clusterrecovery.internal.screen;

import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.stored.StoredTasks;
import java.util.List;
import java.util.stream.Collectors;

/** Prints what remains to do, in the same way for each plan, result and report. */
public final class RemainingTasks {

  private RemainingTasks() {}

  /**
   * {@return the text, followed by the section "What remains to do"} The section has lines of at
   * most 80 columns. It is left out if there are no tasks.
   */
  public static String after(String text, List<String> tasks) {
    if (tasks.isEmpty()) {
      return text;
    }
    String before = text.isEmpty() ? "" : text + "\n";
    return tasks.stream()
        .map(task -> Wrapped.of(StoredTasks.ITEM, task))
        .collect(Collectors.joining("\n", before + StoredTasks.HEADING + "\n", ""));
  }
}
