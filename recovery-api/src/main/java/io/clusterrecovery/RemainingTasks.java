package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.StoredTexts;
import io.clusterrecovery.internal.shared.text.Wrapped;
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
        .map(task -> Wrapped.of(StoredTexts.TASK, task))
        .collect(Collectors.joining("\n", before + StoredTexts.TASKS + "\n", ""));
  }




}
