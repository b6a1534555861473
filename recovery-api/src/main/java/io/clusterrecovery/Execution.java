package io.clusterrecovery;

import io.clusterrecovery.internal.Deadline;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalCopier;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.report.ReportCollector;
import io.clusterrecovery.internal.report.TimeLedger;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One run of a runbook. */
final class Execution {
  private static final Duration NO_LIMIT = Duration.ofDays(365);
  private static final String ACCEPTED = "accepted-plan";

  private final String name;
  private final List<RunbookStep<?>> steps;
  private final RunbookSettings settings;
  private final ReportCollector collector;
  private final Results results = new Results();
  private AcceptedPlan accepted = AcceptedPlan.anything();

  Execution(String name, List<RunbookStep<?>> steps, RunbookSettings settings) {
    this.name = name;
    this.steps = steps;
    this.settings = settings;
    this.collector = new ReportCollector(steps.stream().map(s -> s.ref().name()).toList());
  }

  /**
   * Runs from the beginning.
   *
   * @param plan the accepted plan, or null to accept whatever steps come up with
   */
  Report run(@Nullable RunbookPlan plan) {
    RunId id = RunId.startingAt(settings.clock.now());
    if (plan != null) {
      accepted = AcceptedPlan.of(plan, Set.of());
    }
    Consumer<RunSettings> decision = run -> decideToRun(run, plan);
    try (Journal journal = settings.openJournal()) {
      if (journal == null) {
        return run(id, null, decision);
      }
      if (!journal.entries().isEmpty()) {
        throw refused("already contains a run", "Resume that run, or use another journal file.");
      }
      journal.append(JournalEntry.Kind.RUN, name, id.value());
      if (plan != null) {
        journal.append(JournalEntry.Kind.VALUE, ACCEPTED, plan.toJson());
      }
      return run(id, journal, decision);
    }
  }

  private void decideToRun(RunSettings run, @Nullable RunbookPlan plan) {
    if (plan == null) {
      run.decided(name, Decision.Kind.STARTED, "the run without an accepted plan");
      return;
    }
    String what =
        PlanMaker.accepted("the plan of '" + name + "'", plan.maker(), run.decisions().by());
    run.decided(name, Decision.Kind.ACCEPTED, what);
    run.decided(name, plan.vouched(), plan.forced());
  }

  boolean isBegun() {
    if (settings.journal != null && !Files.exists(settings.journal)) {
      return false;
    }
    try (Journal journal = settings.openJournal()) {
      return journal != null && begun(journal).isPresent();
    }
  }

  private Optional<JournalEntry> begun(Journal journal) {
    return journal.entries().stream()
        .filter(e -> e.kind() == JournalEntry.Kind.RUN && e.key().equals(name))
        .findFirst();
  }

  Report resume() {
    if (settings.journal != null) {
      Journal.requireThere(settings.journal);
    }
    try (Journal journal = settings.openJournal()) {
      if (journal == null) {
        throw refused(
            "is not set, so there is no run to resume", "Set the journal file with journal(file).");
      }
      RunId id =
          begun(journal)
              .map(e -> new RunId(e.detail()))
              .orElseThrow(
                  () ->
                      refused(
                          "contains no run of '" + name + "'",
                          "Check the journal file and the name of the runbook."));
      accepted = acceptedIn(journal.entries());
      journal.append(JournalEntry.Kind.RESUMED, name, id.value());
      return run(id, journal, run -> run.decided(name, Decision.Kind.RESUMED, "the run"));
    }
  }

  /** A step that has begun goes on from what is there, which is not what was planned. */
  private static AcceptedPlan acceptedIn(List<JournalEntry> entries) {
    Set<String> begun =
        entries.stream()
            .filter(e -> e.kind() == JournalEntry.Kind.STEP)
            .map(JournalEntry::key)
            .collect(Collectors.toSet());
    return entries.stream()
        .filter(e -> e.kind() == JournalEntry.Kind.VALUE && e.key().equals(ACCEPTED))
        .findFirst()
        .map(e -> AcceptedPlan.of(RunbookPlan.fromJson(e.detail()), begun))
        .orElseGet(AcceptedPlan::anything);
  }

  private Report run(RunId id, @Nullable Journal journal, Consumer<RunSettings> decision) {
    RunSettings run =
        new RunSettings(
            id,
            settings.clock,
            collector.andThen(settings.listener),
            settings.confirmation,
            Deadline.in(settings.deadline, settings.clock),
            new RunMemory(journal),
            settings.locks(id, steps),
            new DecisionLog(journal, settings.person()),
            new TaskLog(journal),
            new TimeLedger());
    Duration start = run.clock().elapsed();
    run.decisions().decisions().forEach(d -> collector.on(new Event.Decided(d.at(), name, d)));
    decision.accept(run);
    try (JournalCopier copier = copier(run)) {
      if (journal != null && copier != null) {
        journal.copyWith(copier);
      }
      RecoveryException failure = runSteps(run);
      failure = recordEnd(run, JournalEntry.Kind.RUN_END, name, outcome(failure), failure);
      if (failure == null || !canBeResumed(journal)) {
        run.locks().release(line -> tell(run, line));
      }
      collector.took(name, run.clock().now(), run.times().between(start, run.clock().elapsed()));
      collector.remains(name, run.clock().now(), run.tasks().open());
      return collector.report(name, id, outcome(failure), settings.journal, failure);
    } finally {
      run.locks().leave();
    }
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

  private @Nullable RecoveryException runSteps(RunSettings run) {
    for (RunbookStep<?> step : steps) {
      RecoveryException failure = runStep(step, run);
      if (failure != null) {
        return failure;
      }
    }
    return null;
  }

  private @Nullable RecoveryException runStep(RunbookStep<?> step, RunSettings run) {
    String stepName = step.ref().name();
    Duration start = run.clock().elapsed();
    Duration limit = run.deadline().within(NO_LIMIT);
    run.tell(new Event.StepStarted(run.clock().now(), stepName, limit));
    Outcome outcome;
    RecoveryException failure = null;
    try {
      requireTimeFor(stepName, limit);
      run.memory().record(JournalEntry.Kind.STEP, stepName, "");
      outcome = step.run(RunContext.of(run).forStep(stepName), results, accepted);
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
      throw new RefusedException(new Refusal(Code.WAIT_TIMED_OUT, found, next), null);
    }
  }

  /** An end that cannot be written is a failure of its own, but never hides an earlier one. */
  private static @Nullable RecoveryException recordEnd(
      RunSettings run,
      JournalEntry.Kind kind,
      String key,
      Outcome outcome,
      @Nullable RecoveryException failure) {
    try {
      run.memory().record(kind, key, outcome.name());
      return failure;
    } catch (RecoveryException e) {
      if (failure != null) {
        failure.addSuppressed(e);
        return failure;
      }
      return new StepFailedException(e.code(), e.found(), List.of(), "nothing", e.next(), e);
    }
  }

  private RefusedException refused(String found, String next) {
    String journal = settings.journalName();
    String text = "The journal " + (journal == null ? "" : journal + " ") + found + ".";
    return new RefusedException(new Refusal(Code.JOURNAL_UNUSABLE, text, next), null);
  }
}
