package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.screen.FailureLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the steps of one attempt their turns, one at a time. After a failure, the attempt ends at
 * the first step that needs the missing result.
 */
final class StepTurns {
  private final RunSettings run;
  private final Results results;
  private final BiFunction<RunbookStep<?>, RunSettings, Optional<RecoveryException>> runner;
  private final Consumer<String> tell;
  private final List<RunbookStep<?>> unsubmitted = new ArrayList<>();
  private final List<String> missing = new ArrayList<>();
  private @Nullable RecoveryException failure;

  /** The runner carries one step out, and returns its failure. */
  StepTurns(
      RunSettings run,
      Results results,
      BiFunction<RunbookStep<?>, RunSettings, Optional<RecoveryException>> runner,
      Consumer<String> tell) {
    this.run = run;
    this.results = results;
    this.runner = runner;
    this.tell = tell;
  }

  /** Runs the steps, and returns the failure with which the attempt ends. */
  @Nullable RecoveryException runAll(List<RunbookStep<?>> steps) {
    for (RunbookStep<?> step : steps) {
      if (missing.stream().anyMatch(step::hasNeedOf) || !takeTurn(step)) {
        break;
      }
    }
    return failure;
  }

  /** Returns whether the attempt may go on, as the other methods here do. */
  private boolean takeTurn(RunbookStep<?> step) {
    Optional<RefusedException> refused = run.checks().findRefusalBefore(step.ref().name());
    if (refused.isPresent()) {
      return fail(refused.get());
    }
    run.looks().takeAll(run);
    for (RunbookStep<?> earlier : List.copyOf(unsubmitted)) {
      if (!submitFor(step, earlier)) {
        return false;
      }
    }
    return step.submission() == null ? runOrdinary(step) : tryEarly(step);
  }

  private boolean submitFor(RunbookStep<?> step, RunbookStep<?> earlier) {
    if (step.submission() == null && earlier.ref().name().equals(step.continues())) {
      unsubmitted.remove(earlier);
      return runner.apply(earlier, run).map(this::fail).orElse(true);
    }
    return !requireNonNull(earlier.submission()).usefulFor().contains(step.ref().name())
        || tryEarly(earlier);
  }

  private boolean tryEarly(RunbookStep<?> step) {
    unsubmitted.remove(step);
    if (unsubmitted.stream().anyMatch(earlier -> earlier.ref().name().equals(step.continues()))) {
      // The run has told why the first part is postponed.
      unsubmitted.add(step);
      return true;
    }
    Optional<String> obstacle = findObjection(requireNonNull(step.submission()));
    if (obstacle.isEmpty()) {
      Optional<RecoveryException> failed = runner.apply(step, run.briefly(Submission.LIMIT));
      if (failed.filter(this::endsEachStep).isPresent()) {
        return fail(failed.get());
      }
      obstacle = failed.map(FailureLines::finding);
    }
    if (obstacle.isPresent()) {
      unsubmitted.add(step);
      String name = step.ref().name();
      run.tell(
          new Event.Line(
              run.clock().now(),
              name,
              "%s'%s': %s".formatted(Submission.POSTPONED, name, obstacle.get())));
    }
    return true;
  }

  private Optional<String> findObjection(Submission submission) {
    try {
      return submission.objection().apply(results);
    } catch (RuntimeException e) {
      return Optional.of(
          "The SDK cannot tell whether that is safe now. " + FailureLines.finding(e));
    }
  }

  private boolean runOrdinary(RunbookStep<?> step) {
    RecoveryException failed = runner.apply(step, run).orElse(null);
    if (failed == null) {
      return true;
    }
    if (step.onFailure().with(failed.code()) == OnFailure.FINISH_FIRST && !endsEachStep(failed)) {
      tell.accept("%s The run goes on, and fails at its end.".formatted(failed.found()));
      failure = failure == null ? failed : failure;
      return true;
    }
    missing.add(step.ref().name());
    fail(failed);
    return !endsEachStep(failed);
  }

  private boolean endsEachStep(RecoveryException failed) {
    return OnFailure.endsEachStep(failed.code()) || run.permissions().oldCluster().hasStopped();
  }

  private boolean fail(RecoveryException latest) {
    if (failure != null && !failure.equals(latest)) {
      latest.addSuppressed(failure);
    }
    failure = latest;
    return false;
  }
}
