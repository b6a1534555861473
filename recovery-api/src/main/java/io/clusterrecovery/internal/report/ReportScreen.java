package io.clusterrecovery.internal.report;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.TimeShare;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.text.TextTable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.text.ChangeSentence;
import io.clusterrecovery.internal.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A report for a terminal. */
public record ReportScreen(Report report, Presenter presenter) {
  public static ReportScreen of(Report report, UnaryOperator<String> words) {
    List<Change> changes =
        report.steps().stream().flatMap(step -> step.changes().stream()).toList();
    return new ReportScreen(
        report,
        Presenter.of(words)
            .knowing(
                report.steps().stream().flatMap(step -> Stream.ofNullable(step.plan())).toList())
            .knowingChanges(changes)
            .showing(
                changes.stream()
                    .collect(
                        Collectors.toMap(
                            Change::toString, ChangeSentence::of, (first, same) -> first))));
  }

  /** See {@link Report#summary()}. */
  public String summary() {
    Duration took = Duration.ofMillis(report.steps().stream().mapToLong(Report.Step::millis).sum());
    String text =
        "Runbook '%s': %s after %s."
            .formatted(Printable.line(report.runbook()), report.outcome(), Durations.words(took));
    if (!report.reached().isEmpty()) {
      text += "\n" + Wrapped.of("", String.join(" ", report.reached()));
    } else if (report.outcome() == Outcome.DONE && !report.hasChanges()) {
      text += "\nNothing had to be changed.";
    }
    return finish(text);
  }

  /** {@return the decisions, a row for each step, and the end} */
  public String table() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("step", "outcome", "took", "changes"));
    for (Report.Step s : report.steps()) {
      if (!presenter.hides(s.name(), s.outcome())) {
        String took = Durations.words(Duration.ofMillis(s.millis()));
        rows.add(
            List.of(
                presenter.rename(s.name()),
                s.outcome().toString(),
                took,
                String.valueOf(s.changes().size())));
      }
    }
    String time =
        report.timeShares().isEmpty()
            ? ""
            : "\n%s: %s"
                .formatted(
                    ReportDecisions.timeLabel(report.decisions()), words(report.timeShares()));
    return finish(
        "Run %s of '%s': %s\n%s%s%s"
            .formatted(
                report.run(),
                Printable.line(report.runbook()),
                report.outcome(),
                ReportDecisions.text(report.decisions(), presenter),
                TextTable.of(rows),
                time));
  }

  static String words(List<TimeShare> shares) {
    return shares.stream()
        .map(s -> s.system() + " " + Durations.words(Duration.ofMillis(s.millis())))
        .collect(Collectors.joining(", "));
  }

  private String finish(String text) {
    RecoveryException failure = report.failure();
    String told =
        text
            + LossEntry.tellInThePast(report.losses())
                .map(line -> "\n" + presenter.wrap("", line))
                .orElse("");
    return presenter.addTasks(
        Printable.lines(failure == null ? told : told + "\n" + ending(failure)),
        report.remaining());
  }

  /** A step that refused has changed nothing; the steps and attempts before it may have. */
  private String ending(RecoveryException failure) {
    List<String> lines =
        failure instanceof RefusedException refused
                && report.steps().stream().allMatch(step -> step.changes().isEmpty())
            ? FailureLines.of(headingWithoutChanges(), refused.refusals())
            : FailureLines.of(failure, report.steps(), presenter);
    return report.standing().map(now -> presenter.wrap("", Printable.line(now)) + "\n").orElse("")
        + IntStream.range(0, lines.size())
            .mapToObj(i -> presenter.wrap(i == 0 ? "" : "  ", Printable.line(lines.get(i))))
            .collect(Collectors.joining("\n"));
  }

  private String headingWithoutChanges() {
    if (!report.hasChanges()) {
      return FailureLines.UNCHANGED;
    }
    return report.decisions().stream()
            .anyMatch(decision -> decision.kind() == Decision.Kind.RESUMED)
        ? "The last step was refused. An earlier attempt has begun a change."
        : "The last step was refused. The run has completed no change.";
  }
}
