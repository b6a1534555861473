package io.clusterrecovery.k8s;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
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
    return after.stream().flatMap(result -> tasks(result).stream()).toList();
  }

  /** Makes them tasks of the run. A check that was not made closes no earlier task. */
  CleanReport recordedIn(RunContext run) {
    after.stream()
        .filter(result -> !(result.verdict() instanceof CheckVerdict.Unknown))
        .forEach(
            result -> run.remainsFor(TaskSubject.CLUSTER_CHECK.of(result.check()), tasks(result)));
    return this;
  }

  private static List<String> tasks(CheckResult result) {
    return result.verdict() instanceof CheckVerdict.Troubled problem
        ? List.of(
            "Solve the problem that the check '%s' has found: %s; %s."
                .formatted(result.check(), problem.found(), problem.next()))
        : List.of();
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
