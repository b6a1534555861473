package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.clusterrecovery.internal.report.ReportBundle;
import io.clusterrecovery.internal.report.ReportPage;
import io.clusterrecovery.internal.report.ReportScreen;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.files.SdkBuild;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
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
 * @param decisions who decided what for this run, and when, also before a resume
 * @param timeShares who took the time of the last attempt, the largest share first. Each moment
 *     counts once
 * @param reached what works now, in a sentence for each goal that a step has read back. Empty after
 *     a failure, since the failed step may have broken it; not part of the JSON
 * @param standing where the cluster stood when the run failed, in sentences for people. Empty if
 *     the run has succeeded, was interrupted, has changed nothing, or has no {@linkplain
 *     LostMastersRecoveryBuilder#standing such look}
 * @param remaining the tasks that people must still do, also those of earlier attempts
 * @param results those of the steps that have succeeded in this attempt; see {@link #result}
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
    List<Decision> decisions,
    List<TimeShare> timeShares,
    List<String> reached,
    Optional<String> standing,
    List<String> remaining,
    @JsonIgnore Map<StepRef<?>, Object> results,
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
    steps = List.copyOf(steps);
    waits = List.copyOf(waits);
    forced = List.copyOf(forced);
    timeline = List.copyOf(timeline);
    decisions = List.copyOf(decisions);
    timeShares = List.copyOf(timeShares);
    reached = List.copyOf(reached);
    remaining = List.copyOf(remaining);
    results = Map.copyOf(results);
    if (failure instanceof RefusedException refused
        && steps.stream().anyMatch(step -> !step.changes().isEmpty())) {
      failure = refused.afterChanges();
    }
  }

  /**
   * {@return the result of that step} Empty if the step has not succeeded in this attempt, and in a
   * report that was made from a journal alone.
   *
   * @param step what the runbook's builder has returned for the step
   */
  @SuppressWarnings("unchecked") // the reference has the type of its step's result
  public <R> Optional<R> result(StepRef<R> step) {
    return Optional.ofNullable((R) results.get(requireNonNull(step, "step")));
  }

  /**
   * {@return the exit status for a command that ends with this report} It is that of the {@link
   * #outcome()}, but a refusal counts as a failure if any attempt of the run has begun a change.
   */
  public int exitStatus() {
    return (outcome == Outcome.REFUSED && hasChanges() ? Outcome.FAILED : outcome).exitStatus();
  }

  /**
   * {@return the data of etcd that the steps which have succeeded gave up, as their plans named it}
   */
  public List<Loss> losses() {
    return steps.stream()
        .filter(step -> step.outcome() == Outcome.DONE || step.outcome() == Outcome.UNCHANGED)
        .filter(step -> !step.changes().isEmpty())
        .flatMap(step -> Stream.ofNullable(step.plan()))
        .flatMap(plan -> LossEntry.after(plan).stream())
        .distinct()
        .map(Loss::new)
        .toList();
  }

  /** {@return whether any attempt of the run has begun a change} */
  public boolean hasChanges() {
    return steps.stream().anyMatch(step -> !step.changes().isEmpty())
        || timeline.stream().anyMatch(moment -> moment.kind() == Moment.Kind.CHANGE);
  }

  /**
   * {@return this report if the run succeeded} Otherwise throws the {@link #failure}. If the run
   * has made further changes than that tells, the exception names the step and has all changes. It
   * is then never a {@link RefusedException}, and its cause is the step's own.
   */
  public Report orThrow() {
    if (failure != null) {
      throw RunFailure.of(this, failure);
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
    return ReportPage.of(this, ReportScreen.of(this, words).presenter());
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
    return ReportScreen.of(this, words).summary();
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
    return ReportScreen.of(this, words).table();
  }
}
