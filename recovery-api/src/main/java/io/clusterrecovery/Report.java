package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.json.Json;
import io.clusterrecovery.internal.report.ReportBundle;
import io.clusterrecovery.internal.report.ReportDecisions;
import io.clusterrecovery.internal.report.ReportPage;
import io.clusterrecovery.internal.report.ReportStanding;
import io.clusterrecovery.internal.report.ReportTasks;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.SdkBuild;
import io.clusterrecovery.internal.shared.plan.Presenter;
import io.clusterrecovery.internal.shared.text.TextTable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.text.ChangeSentence;
import io.clusterrecovery.internal.text.DecisionText;
import io.clusterrecovery.internal.text.Durations;
import io.clusterrecovery.internal.text.TimeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The report of a run, step by step. After a resume, it has the steps, changes and decisions of all
 * attempts; waits, plans and output are those of the last attempt.
 *
 * @param runbook the runbook's name
 * @param run the run's id
 * @param outcome {@link Outcome#DONE} if every step succeeded that is not optional, else how the
 *     run ended
 * @param steps all steps in order, including those that were not reached
 * @param waits each wait with its duration and its limit
 * @param forced each safety check that the caller has overridden
 * @param timeline the events of the run, in the order in which they ended
 * @param journal the run's journal file, or null; not part of the JSON
 * @param failure the error that ended the run, or null; not part of the JSON
 */
public record Report(
    String runbook,
    String run,
    Outcome outcome,
    List<Step> steps,
    List<Waited> waits,
    List<String> forced,
    List<Moment> timeline,
    @Nullable Path journal,
    @Nullable RecoveryException failure) {

  /**
   * The report of one step.
   *
   * @param started when it began, or null if it was not reached
   * @param millis its duration in milliseconds
   * @param limitMillis its time limit in milliseconds, or 0 for no limit
   * @param changes the changes that were made
   * @param plan the step's plan, or null if it was not planned
   */
  public record Step(
      String name,
      @Nullable Instant started,
      long millis,
      long limitMillis,
      Outcome outcome,
      List<Change> changes,
      @Nullable Plan plan) {}

  /**
   * The report of one wait.
   *
   * @param limitMillis its limit in milliseconds
   * @param millis its duration in milliseconds
   */
  public record Waited(String name, long limitMillis, long millis) {}

  /** Copies the lists. */
  public Report {
    steps = StepsWithResults.copyOf(steps);
    waits = List.copyOf(waits);
    forced = List.copyOf(forced);
    timeline = List.copyOf(timeline);
  }

  /**
   * {@return the result of that step} Empty if the step has not succeeded in this attempt, and in a
   * report that was made from a journal alone.
   *
   * @param step what the runbook's builder has returned for the step
   */
  public <R> Optional<R> result(StepRef<R> step) {
    return StepsWithResults.resultOf(steps, requireNonNull(step, "step"));
  }

  /**
   * {@return who decided what for this run, and when} A resumed run also has the decisions that
   * were made before.
   */
  public List<Decision> decisions() {
    return timeline.stream()
        .filter(moment -> moment.kind() == Moment.Kind.DECISION)
        .map(moment -> DecisionText.read(moment.at(), moment.what()))
        .toList();
  }

  /**
   * {@return who took the run's time, the largest share first} Each moment counts once. A resumed
   * run has only its last attempt here. Empty in reports of earlier releases.
   */
  public List<TimeShare> timeShares() {
    return timeline.stream()
        .filter(moment -> moment.kind() == Moment.Kind.LINE && TimeText.isOne(moment.what()))
        .reduce((earlier, last) -> last)
        .map(moment -> TimeText.read(moment.what()))
        .orElse(List.of());
  }

  /**
   * {@return the tasks that people must still do} A resumed run also has the open tasks of its
   * earlier attempts.
   */
  public List<String> remaining() {
    return ReportTasks.in(runbook, timeline);
  }

  /**
   * {@return where the cluster stood when the run failed, in sentences for people} Empty if the run
   * has succeeded, was interrupted, has changed nothing, or has no {@linkplain
   * LostMastersRecoveryBuilder#standing such look}.
   */
  public Optional<String> standing() {
    return ReportStanding.in(runbook, timeline);
  }

  /**
   * {@return the exit status for a command that ends with this report} It is that of the {@link
   * #outcome()}, but a refusal counts as a failure if any attempt of the run has begun a change.
   */
  public int exitStatus() {
    return (outcome == Outcome.REFUSED && hasChanges() ? Outcome.FAILED : outcome).exitStatus();
  }

  private boolean hasChanges() {
    return steps.stream().anyMatch(step -> !step.changes().isEmpty())
        || timeline.stream().anyMatch(moment -> moment.kind() == Moment.Kind.CHANGE);
  }

  /** {@return this report if the run succeeded} Otherwise throws the error that ended the run. */
  public Report orThrow() {
    if (failure != null) {
      throw failure;
    }
    return this;
  }

  /**
   * {@return this report as JSON} Its {@code refusals} have code, finding and advice of the
   * failure.
   */
  public String toJson() {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("runbook", runbook);
    told.put("run", run);
    told.put("outcome", outcome);
    told.put("decisions", decisions());
    told.put("steps", steps);
    told.put("waits", waits);
    told.put("forced", forced);
    told.put("timeShares", timeShares());
    told.put("timeline", timeline);
    if (failure != null) {
      told.put("refusals", Refusals.reasons(failure));
    }
    standing().ifPresent(now -> told.put("standing", now));
    told.put("remaining", remaining());
    told.put("sdk", SdkBuild.OWN);
    return Json.writePretty(told);
  }

  /**
   * {@return this report as one HTML page} The page loads nothing and runs no script, so you can
   * open it anywhere and send it to others.
   */
  public String toHtml() {
    return toHtmlIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #toHtml()} in other words}
   *
   * @param words gets each sentence, and can put a front end's options in place of Java calls
   */
  public String toHtmlIn(UnaryOperator<String> words) {
    return ReportPage.of(this, presenter(words));
  }

  /**
   * Writes one zip archive for people who help with a problem. It contains this report as text,
   * page and JSON, the plan of each step, and the journal. Stored values of the run are masked in
   * the journal, because they may contain tokens. Only the owner can read the file. If writing
   * fails, no incomplete file remains.
   *
   * @throws UncheckedIOException if the file cannot be written or already exists
   */
  public void bundle(Path zip) {
    try {
      ReportBundle.of(this).write(requireNonNull(zip, "zip"));
    } catch (IOException e) {
      throw new UncheckedIOException("the bundle cannot be written to " + zip, e);
    }
  }

  /** A step that refused has changed nothing; the steps and attempts before it may have. */
  private String ending(RecoveryException failure, Presenter presenter) {
    List<String> lines =
        failure instanceof RefusedException refused
                && steps.stream().allMatch(step -> step.changes().isEmpty())
            ? FailureLines.of(headingWithoutChanges(), refused.refusals())
            : FailureLines.of(failure, steps, presenter);
    return standing().map(now -> presenter.wrap("", Printable.line(now)) + "\n").orElse("")
        + IntStream.range(0, lines.size())
            .mapToObj(i -> presenter.wrap(i == 0 ? "" : "  ", Printable.line(lines.get(i))))
            .collect(Collectors.joining("\n"));
  }

  private Presenter presenter(UnaryOperator<String> words) {
    List<Change> changes = steps.stream().flatMap(step -> step.changes().stream()).toList();
    return Presenter.of(words)
        .knowing(steps.stream().flatMap(step -> Stream.ofNullable(step.plan())).toList())
        .knowingChanges(changes)
        .showing(
            changes.stream()
                .collect(
                    Collectors.toMap(
                        Change::toString, ChangeSentence::of, (first, same) -> first)));
  }

  private String headingWithoutChanges() {
    if (!hasChanges()) {
      return RefusedException.UNCHANGED;
    }
    return decisions().stream().anyMatch(decision -> decision.kind() == Decision.Kind.RESUMED)
        ? "The last step was refused. An earlier attempt has begun a change."
        : "The last step was refused. The run has completed no change.";
  }

  /**
   * {@return the end of a screen that has shown the steps: what works now or why the run has
   * stopped, and what remains to do}
   */
  public String summary() {
    return summaryIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #summary()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String summaryIn(UnaryOperator<String> words) {
    Presenter presenter = presenter(words);
    Duration took = Duration.ofMillis(steps.stream().mapToLong(Step::millis).sum());
    String text = "Runbook '%s': %s after %s.".formatted(runbook, outcome, Durations.words(took));
    if (failure != null) {
      // The failed step may have broken what earlier ones had reached.
      text += "\n" + ending(failure, presenter);
    } else if (outcome == Outcome.DONE) {
      String reached =
          hasChanges()
              ? String.join(" ", WorkingParts.of(steps))
              : WorkingParts.withoutChanges(steps);
      text += reached.isEmpty() ? "" : "\n" + Wrapped.of("", reached);
    }
    return presenter.addTasks(Printable.lines(text), remaining());
  }

  @Override
  public String toString() {
    return textIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #toString()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String textIn(UnaryOperator<String> words) {
    Presenter presenter = presenter(words);
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("step", "outcome", "took", "changes"));
    for (Step s : steps) {
      if (presenter.hides(s.name(), s.outcome())) {
        continue;
      }
      String took = Durations.words(Duration.ofMillis(s.millis()));
      rows.add(
          List.of(
              presenter.rename(s.name()),
              s.outcome().toString(),
              took,
              String.valueOf(s.changes().size())));
    }
    String ended = failure == null ? "" : "\n" + ending(failure, presenter);
    String decisions = ReportDecisions.text(decisions(), presenter);
    String time =
        timeShares().isEmpty()
            ? ""
            : "\n%s: %s"
                .formatted(ReportDecisions.timeLabel(decisions()), TimeText.words(timeShares()));
    String text =
        "Run %s of '%s': %s\n%s%s%s%s"
            .formatted(run, runbook, outcome, decisions, TextTable.of(rows), time, ended);
    return presenter.addTasks(Printable.lines(text), remaining());
  }
}
