package io.clusterrecovery;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a report, with their results. {@link Report} is a released record, and a further
 * component would break callers that take it apart by a record pattern.
 */
final class StepsWithResults extends AbstractList<Report.Step> {
  private final List<Report.Step> steps;
  private final Results results;

  private StepsWithResults(List<Report.Step> steps, Results results) {
    this.steps = List.copyOf(steps);
    this.results = results;
  }

  /** {@return the report of a run that has ended, with the results of its steps} */
  static Report attach(Report report, Results results) {
    return new Report(
        report.runbook(),
        report.run(),
        report.outcome(),
        new StepsWithResults(report.steps(), results),
        report.waits(),
        report.forced(),
        report.timeline(),
        report.journal(),
        report.failure());
  }

  /** {@return an immutable copy that keeps the results} */
  static List<Report.Step> copyOf(List<Report.Step> steps) {
    return steps instanceof StepsWithResults ? steps : List.copyOf(steps);
  }

  static <R> Optional<R> resultOf(List<Report.Step> steps, StepRef<R> step) {
    return steps instanceof StepsWithResults with && with.results.has(step)
        ? Optional.of(with.results.get(step))
        : Optional.empty();
  }

  @Override
  public Report.Step get(int index) {
    return steps.get(index);
  }

  @Override
  public int size() {
    return steps.size();
  }
}
