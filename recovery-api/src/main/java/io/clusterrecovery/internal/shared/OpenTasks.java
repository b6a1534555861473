package io.clusterrecovery.internal.shared;

import io.clusterrecovery.RunContext;
import java.util.List;

/** Keeps a step's tasks true to its latest look, also in a resumed run. */
public final class OpenTasks {
  private OpenTasks() {}

  /** Makes these the only open tasks of the step. */
  public static void replace(RunContext run, List<String> tasks) {
    run.remaining().stream().filter(task -> !tasks.contains(task)).forEach(run::resolved);
    tasks.forEach(run::remains);
  }
}
