package io.clusterrecovery.k8s;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemainingTasks;
import io.clusterrecovery.RunContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The checks of a restored cluster, before and after the cleanup.
 *
 * @param before the result of every check before the cleanup
 * @param changes the changes that were made
 * @param after the result of every check after the cleanup
 */
public record CleanReport(List<CheckResult> before, List<Change> changes, List<CheckResult> after) {

  /** Copies the lists. */
  public CleanReport {
    before = List.copyOf(before);
    changes = List.copyOf(changes);
    after = List.copyOf(after);
  }

  /** {@return the checks with a problem that a person has to solve} */
  public List<CheckResult> troubled() {
    return after.stream().filter(r -> r.verdict() instanceof CheckVerdict.Troubled).toList();
  }

  /** {@return the checks that were not made} */
  public List<CheckResult> unknown() {
    return after.stream().filter(r -> r.verdict() instanceof CheckVerdict.Unknown).toList();
  }

  /** {@return the tasks that people must still do: one for each check that is {@link #troubled}} */
  public List<String> remaining() {
    List<String> tasks = new ArrayList<>();
    for (CheckResult result : after) {
      if (result.verdict() instanceof CheckVerdict.Troubled problem) {
        tasks.add("%s%s; %s.".formatted(task(result), problem.found(), problem.next()));
      }
    }
    return tasks;
  }

  /** Makes them tasks of the run, in place of those that an earlier attempt has found. */
  CleanReport recordedIn(RunContext run) {
    run.remaining().stream()
        .filter(old -> after.stream().anyMatch(result -> old.startsWith(task(result))))
        .forEach(run::resolved);
    remaining().forEach(run::remains);
    return this;
  }

  private static String task(CheckResult result) {
    return "Solve the problem that the check '%s' has found: ".formatted(result.check());
  }

  @Override
  public String toString() {
    String text =
        changes.size()
            + " changes"
            + after.stream().map(r -> "\n  " + r).collect(Collectors.joining());
    return RemainingTasks.after(text, remaining());
  }
}
