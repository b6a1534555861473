package io.clusterrecovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.internal.Deadline;
import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalCopier;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.RollbackMark;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.report.ReportCollector;
import io.clusterrecovery.internal.report.TimeLedger;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.shared.host.LockProof;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One attempt at a run of a runbook. */
final class Execution {
  private static final Duration NO_LIMIT = Duration.ofDays(365);

  /** The most time that the run keeps for the steps after an optional one. */
  private static final Duration RESERVE = Duration.ofMinutes(10);

  private static final String NOT_DONE = "The optional step '%s' is not done. ";

  private final String name;
  private final List<RunbookStep<?>> steps;
  private final RunbookSettings settings;
  private final AcceptedPlan accepted;
  private final ReportCollector collector;
  private final Results results = new Results();
  private @Nullable KeptStep<?> kept;

  Execution(
      String name, List<RunbookStep<?>> steps, RunbookSettings settings, AcceptedPlan accepted) {
    this.name = name;
    this.steps = steps;
    this.settings = settings;
    this.accepted = accepted;
    this.collector = new ReportCollector(RunbookStep.names(steps));
  }

  /** Lets the first step use the preparation of the plan. */
  Execution keeping(@Nullable KeptStep<?> first) {
    kept = first;
    return this;
  }

  /**
   * Runs the steps.
   *
   * @param follows the run before this one in the same journal, or null
   * @param decision records who has decided on this attempt
   */
  Report run(
      RunId id,
      @Nullable RunId follows,
      @Nullable Journal journal,
      Consumer<RunSettings> decision) {
    RollbackMark rollback = new RollbackMark(settings.undone, id, settings.clock);
    Attempts past = Attempts.of(journal == null ? List.of() : journal.entries());
    RunSettings run =
        new RunSettings(
            id,
            settings.clock,
            collector.andThen(settings.listener),
            settings.confirmation,
            Deadline.in(settings.deadline, settings.clock),
            new RunMemory(journal, rollback::write),
            settings.permissions(id, follows, steps, journal, accepted),
            new DecisionLog(journal, settings.person()),
            new TaskLog(journal),
            new TimeLedger(),
            new BetweenStepsObserver(),
            new ResumedChecks(past, RunbookStep.names(steps)),
            new ConcurrentHashMap<>());
    run.locks().named(name);
    Duration start = run.clock().elapsed();
    collector.earlier(name, past, run.decisions().decisions());
    decision.accept(run);
    try (JournalCopier copier = copier(run)) {
      if (journal != null && copier != null) {
        journal.copyWith(copier);
      }
      RecoveryException failure = PortWatch.during(() -> runSteps(run)).orElse(null);
      if (failure == null) {
        failure = written(rollback::write, null);
      } else if (failure.code() == Code.QUORUM_IS_THERE && past.accepted().isPresent()) {
        failure = written(() -> endAcceptance(run), failure);
      }
      failure = recordEnd(run, JournalEntry.Kind.RUN_END, name, outcome(failure), failure);
      if (failure == null || past.state() == RunHistory.State.FINISHED || !canBeResumed(journal)) {
        run.locks().keepWhereRunning(failure, line -> tell(run, line));
        run.locks().release(line -> tell(run, line));
      }
      collector.took(name, run.clock().now(), run.times().between(start, run.clock().elapsed()));
      recordStanding(run, failure);
      collector.remains(name, run.clock().now(), remaining(run, journal, failure));
      return collector.report(
          name, id, outcome(failure), run.goals(), results.all(), settings.journal, failure);
    } finally {
      run.locks().leave();
    }
  }

  /** The outage is over. The next loss of quorum is another one, and needs its own plan. */
  private static void endAcceptance(RunSettings run) {
    String why = "etcd has had quorum again since the plan was accepted.";
    run.memory().record(JournalEntry.Kind.VALUE, Attempts.LAPSED, why);
  }

  /** A run that has stopped halfway leaves its own rest to do. */
  private List<String> remaining(
      RunSettings run, @Nullable Journal journal, @Nullable RecoveryException failure) {
    List<String> tasks = new ArrayList<>(run.tasks().open());
    List<String> left = collector.unfinished();
    if (failure != null && failure.code() == Code.QUORUM_IS_THERE && collector.hasChanges()) {
      tasks.add("Check whether etcd has quorum. If so, roll this run back.");
    } else if (failure != null && LockProof.isLoss(failure)) {
      if (!tasks.isEmpty()) {
        tasks.add(0, "First ask the other operator whether the following tasks still hold.");
      }
    } else if (failure != null
        && failure.code() == Code.LOST_MEMBER_ALIVE
        && left.contains(RecoveryPart.RESTORE.title())
        && !tasks.isEmpty()) {
      tasks.add(
          0,
          "First decide which cluster to keep. The following tasks hold only if you resume the run.");
    } else if (failure != null && !left.isEmpty() && collector.hasChanges()) {
      tasks.add(
          "%s, then %s. These steps are not done: %s."
              .formatted(
                  failure.code() == Code.NOT_CONFIRMED
                      ? "Decide on the change that waits"
                      : "Correct the cause",
                  journal == null ? "run the steps again" : "resume the run",
                  String.join("; ", withoutEarlierSuccesses(left, journal))));
    }
    return tasks;
  }

  /** A resume can end before it has looked again at the steps that an earlier attempt has done. */
  private static List<String> withoutEarlierSuccesses(
      List<String> left, @Nullable Journal journal) {
    List<String> open = new ArrayList<>(left);
    if (journal != null) {
      open.removeAll(Attempts.of(journal.entries()).succeeded());
    }
    return open.isEmpty() ? left : open;
  }

  /** Whether it has changed anything, this time or before, so that it is worth a resume. */
  private static boolean canBeResumed(@Nullable Journal journal) {
    return journal != null && journal.hasChanges();
  }

  private @Nullable JournalCopier copier(RunSettings run) {
    RemoteHost host = settings.journalCopyOn;
    return host == null ? null : new JournalCopier(host, run.runId(), line -> tell(run, line));
  }

  private void tell(RunSettings run, String line) {
    run.tell(new Event.Line(run.clock().now(), name, line));
  }

  private Optional<RecoveryException> runSteps(RunSettings run) {
    StepTurns turns =
        new StepTurns(
            run,
            results,
            (step, limited) -> Optional.ofNullable(runOrLeaveTask(step, limited)),
            line -> tell(run, line));
    return Optional.ofNullable(turns.runAll(steps)).or(() -> findOldCluster(run));
  }

  /** The last steps may have waited for minutes without a change. */
  private Optional<RecoveryException> findOldCluster(RunSettings run) {
    try {
      run.permissions().oldCluster().requireNone();
      return Optional.empty();
    } catch (RecoveryException e) {
      return Optional.of(
          collector.hasChanges()
              ? new StepFailedException(
                  e.code(),
                  "All steps are done. " + e.found(),
                  collector.changes(),
                  UnknownEffect.NONE,
                  e.next(),
                  e)
              : e);
    }
  }

  /** A person who has interrupted the run does not want to wait for another look. */
  private void recordStanding(RunSettings run, @Nullable RecoveryException failure) {
    Supplier<String> look = settings.standing;
    if (look == null
        || failure == null
        || failure.code() == Code.INTERRUPTED
        || !collector.hasChanges()) {
      return;
    }
    String standing;
    try {
      standing = look.get();
    } catch (RuntimeException e) {
      standing = "The SDK cannot tell where the cluster stands. " + FailureLines.finding(e);
    }
    collector.addStanding(name, run.clock().now(), standing);
  }

  /** {@return the step's failure, unless the step is optional and its failure has become a task} */
  private @Nullable RecoveryException runOrLeaveTask(RunbookStep<?> step, RunSettings run) {
    RecoveryException failure = runStep(step, withTimeFor(step, run));
    OnFailure effect = failure == null ? step.onFailure() : step.onFailure().with(failure.code());
    return effect == OnFailure.LEAVE_TASK ? leaveTask(step, failure, run) : failure;
  }

  private RunSettings withTimeFor(RunbookStep<?> step, RunSettings run) {
    Duration reserve = Collections.min(List.of(RESERVE, settings.deadline.dividedBy(10)));
    return step.onFailure() == OnFailure.STOP ? run : run.until(run.deadline().earlierBy(reserve));
  }

  /**
   * Makes the failure of an optional step its task, in place of that of an earlier attempt.
   *
   * @return the failure of the journal, if any
   */
  private @Nullable RecoveryException leaveTask(
      RunbookStep<?> optional, @Nullable RecoveryException failure, RunSettings run) {
    String step = optional.ref().name();
    // Only the intent of a step that is built already is exact enough to be followed by hand.
    String byHand =
        optional.scope() == null ? " Or, by hand, %s.".formatted(settings.intentOf(optional)) : "";
    String start = NOT_DONE.formatted(step);
    return written(
        () -> {
          List<String> tasks = new ArrayList<>();
          if (failure != null) {
            tell(run, start + failure.found());
            String again =
                settings.journalName() == null ? "" : " A resume of the run repeats the step.";
            tasks.add(
                start + FailureLines.finding(failure) + " " + failure.next() + again + byHand);
          }
          run.tasks().replace(name, TaskSubject.OPTIONAL_STEP.of(step), tasks);
        },
        null);
  }

  private @Nullable RecoveryException runStep(RunbookStep<?> step, RunSettings run) {
    String stepName = step.ref().name();
    Duration start = run.clock().elapsed();
    Duration limit = run.deadline().leftOf(NO_LIMIT);
    run.tell(new Event.StepStarted(run.clock().now(), stepName, limit));
    Outcome outcome;
    RecoveryException failure = null;
    try {
      requireTimeFor(stepName, limit);
      run.memory().record(JournalEntry.Kind.STEP, stepName, "");
      Optional.ofNullable(step.continues())
          .ifPresent(earlier -> run.memory().share(stepName, earlier));
      outcome =
          kept != null && kept.is(step)
              ? kept.run(run, results)
              : step.run(RunContext.of(run).forStep(stepName), results);
    } catch (RecoveryException e) {
      failure = e;
      outcome = Outcome.of(e);
    }
    failure = recordEnd(run, JournalEntry.Kind.STEP_END, stepName, outcome, failure);
    Duration took = run.clock().elapsed().minus(start);
    run.tell(new Event.StepFinished(run.clock().now(), stepName, outcome, took));
    return failure;
  }

  private static Outcome outcome(@Nullable RecoveryException failure) {
    return failure == null ? Outcome.DONE : Outcome.of(failure);
  }

  private static void requireTimeFor(String step, Duration left) {
    if (left.isZero()) {
      String found = "The deadline of the run passed before step '" + step + "' started.";
      String next = "Resume the run. The resumed run gets a new deadline.";
      throw refused(Code.WAIT_TIMED_OUT, found, next);
    }
  }

  private static @Nullable RecoveryException recordEnd(
      RunSettings run,
      JournalEntry.Kind kind,
      String key,
      Outcome outcome,
      @Nullable RecoveryException failure) {
    return written(() -> run.memory().record(kind, key, outcome.name()), failure);
  }

  /** A line that cannot be written is a failure of its own, but never hides an earlier one. */
  private static @Nullable RecoveryException written(
      Runnable writing, @Nullable RecoveryException failure) {
    try {
      writing.run();
      return failure;
    } catch (RecoveryException e) {
      if (failure != null) {
        failure.addSuppressed(e);
        return failure;
      }
      return new StepFailedException(e.code(), e.found(), List.of(), "nothing", e.next(), e);
    }
  }
}
