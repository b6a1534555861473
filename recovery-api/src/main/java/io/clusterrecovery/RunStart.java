package io.clusterrecovery;

import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.plan.PlanMaker;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.plan.Replanning;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides from the journal whether a run may begin or go on, and under which accepted plan. */
record RunStart(String name, RunOrder order, RunbookSettings settings) {
  RunbookPlan plan(List<RunbookStep<?>> steps) {
    return settings.plan(name, steps, RunId.startingAt(settings.clock.now()), null, null);
  }

  /**
   * Runs from the beginning.
   *
   * @param plan the accepted plan, or null to accept whatever steps come up with
   */
  Report run(@Nullable RunbookPlan plan) {

    if (plan == null) {
      return begin(order.ofNewRun(), null, settings.newRunId(), null);
    }
    try (PreparedRun now =
        Replanning.run(plan.plans(), () -> new PreparedRun(this, order.of(plan)))) {
      AcceptedPlan.requireUnchanged(plan, now.plan());
      return now.begin(plan);
    }
  }

  /** Runs from the beginning, under a plan that is too young to be made again. */
  Report runJustPlanned(RunbookPlan plan) {
    List<RunbookStep<?>> steps = order.of(plan);
    AcceptedPlan.requireRunnable(plan, plan.differencesInSteps(name, RunbookStep.names(steps)));
    return begin(steps, plan, settings.newRunId(), null);
  }

  Report begin(
      List<RunbookStep<?>> steps,
      @Nullable RunbookPlan plan,
      RunId id,
      @Nullable KeptStep<?> kept) {
    try (Journal journal = settings.openJournal()) {
      if (journal != null) {
        if (!journal.entries().isEmpty()) {
          throw refused("already contains a run", "Resume that run, or use another journal file.");
        }
        journal.append(JournalEntry.Kind.RUN, name, id.value());
        order.record(steps, journal);
      }
      if (plan == null) {
        return new Execution(name, steps, settings, AcceptedPlan.anything())
            .run(
                id,
                null,
                journal,
                decided(Decision.Kind.STARTED, "the run without an accepted plan"));
      }
      return runAccepted(plan, id, null, journal, kept, run -> {});
    }
  }

  Report resume() {
    try (Journal journal = openWithRun()) {
      Attempts past = Attempts.of(journal.entries());
      if (!past.runbook().equals(name)) {
        throw withoutRun();
      }
      if (past.state() == State.ROLLED_BACK) {
        throw ended("Run %s was rolled back.".formatted(past.run()), null);
      }
      RunId id = new RunId(past.run());
      AcceptedPlan accepted = AcceptedPlan.in(past);
      if (past.state() == State.FINISHED) {
        Set<String> failed = failedOptionalSteps(past);
        if (failed.isEmpty()) {
          return verify(id, journal.inMemory());
        }
        accepted = AcceptedPlan.only(failed);
      }
      Optional<Refusal> other = findOtherSteps(past, RunbookStep.names(order.of(journal)));
      if (other.isPresent()) {
        throw new RefusedException(other.get(), null);
      }
      journal.append(JournalEntry.Kind.RESUMED, name, id.value());
      return new Execution(name, order.of(journal), settings, accepted)
          .run(id, null, journal, decided(Decision.Kind.RESUMED, "the run"));
    }
  }

  Report resume(RunbookPlan accepted) {
    return PortWatch.during(() -> resumeAccepted(accepted));
  }

  private Report resumeAccepted(RunbookPlan accepted) {
    try (Journal journal = openWithRun()) {
      Resumption now =
          Replanning.run(accepted.plans(), () -> Resumption.of(name, order, settings, journal));
      AcceptedPlan.requireUnchanged(accepted, now.plan());
      RunId last = new RunId(Attempts.of(journal.entries()).run());
      if (now.continues()) {
        now.revocations().copyTo(journal);
        journal.append(JournalEntry.Kind.RESUMED, name, last.value());
        return runAccepted(
            accepted, last, null, journal, null, decided(Decision.Kind.RESUMED, "the run"));
      }
      RunId id = RunId.startingAt(settings.clock.now());
      journal.append(JournalEntry.Kind.NEXT_RUN, name, id.value());
      order.record(order.ofNewRun(), journal);
      return runAccepted(accepted, id, last, journal, null, run -> {});
    }
  }

  RunbookPlan planResume() {
    try (Journal journal = openWithRun()) {
      return Resumption.of(name, order, settings, journal).plan();
    }
  }

  boolean needsAcceptance(RunbookPlan rest) {
    Journal journal = read();
    return Resumption.needsAcceptance(rest, journal)
        || findOtherSteps(Attempts.of(journal.entries()), rest.names()).isPresent();
  }

  private Optional<Refusal> findOtherSteps(Attempts past, List<String> steps) {
    return past.accepted().flatMap(plan -> new ComposedSteps(settings).findOtherSteps(plan, steps));
  }

  boolean isBegun() {
    Attempts past = Attempts.of(read().entries());
    return past.state() != State.NOT_BEGUN && past.runbook().equals(name);
  }

  /** The run's own changes have altered the plan, so a new plan would be the wrong advice. */
  void requireNoRun() {
    Attempts past = Attempts.of(read().entries());
    if (Resumption.isOpen(past) && past.runbook().equals(name)) {
      throw refused(
          "has the run %s, which has not finished".formatted(past.run()),
          "Resume that run, which keeps to the plan that was accepted for it. For a new outage, use another journal.");
    }
    if (past.state() != State.NOT_BEGUN) {
      throw refused("already contains a run", "For a new outage, use another journal.");
    }
  }

  RunHistory history() {
    return new RunHistory(read());
  }

  private Set<String> failedOptionalSteps(Attempts past) {
    List<String> reached = past.steps().stream().map(Report.Step::name).toList();
    return order.ofNewRun().stream()
        .filter(step -> step.onFailure() == OnFailure.LEAVE_TASK)
        .map(step -> step.ref().name())
        .filter(step -> reached.contains(step) && !past.succeeded().contains(step))
        .collect(Collectors.toSet());
  }

  private Report runAccepted(
      RunbookPlan plan,
      RunId id,
      @Nullable RunId follows,
      @Nullable Journal journal,
      @Nullable KeptStep<?> kept,
      Consumer<RunSettings> before) {
    if (journal != null) {
      journal.append(JournalEntry.Kind.VALUE, Attempts.ACCEPTED, plan.toJson());
    }
    return new Execution(
            name,
            journal == null ? order.of(plan) : order.of(journal),
            settings,
            AcceptedPlan.of(plan))
        .keeping(kept)
        .run(id, follows, journal, before.andThen(run -> recordAcceptance(run, plan)));
  }

  private void recordAcceptance(RunSettings run, RunbookPlan plan) {
    String rest = plan.isResumption() ? "the new plan of '" : "the plan of '";
    String what = PlanMaker.accepted(rest + name + "'", PlanMaker.of(plan), run.decisions().by());
    run.decided(name, Decision.Kind.ACCEPTED, what);
    run.decided(name, plan.vouched(), plan.forced());
  }

  /**
   * The steps of a finished run look again, but change nothing. So a caller who has crashed after
   * the run's end gets its report, and a caller in the next outage is refused.
   */
  private Report verify(RunId id, Journal inMemory) {
    RunbookSettings looking = settings.copy();
    looking.confirmation = (step, change) -> false;
    looking.journalCopyOn = null;
    looking.undone = null;
    looking.standing = null;
    Report report =
        new Execution(name, order.of(inMemory), looking, AcceptedPlan.only(Set.of()))
            .run(id, null, inMemory, decided(Decision.Kind.RESUMED, "the run"));
    RecoveryException failure = report.failure();
    if (failure == null) {
      return report;
    }
    throw failure.code() == Code.INTERRUPTED
        ? failure
        : ended("Run %s has finished. %s".formatted(id, failure.found()), failure);
  }

  private Consumer<RunSettings> decided(Decision.Kind kind, String what) {
    return run -> run.decided(name, kind, what);
  }

  /** {@return the journal's lines; none if there is no journal} Makes no file. */
  private Journal read() {
    if (settings.journal != null && !Files.exists(settings.journal)) {
      return Journal.empty();
    }
    try (Journal journal = settings.openJournal()) {
      return Optional.ofNullable(journal).map(Journal::inMemory).orElseGet(Journal::empty);
    }
  }

  private Journal openWithRun() {
    if (settings.journal != null) {
      Journal.requireThere(settings.journal);
    }
    Journal journal = settings.openJournal();
    if (journal == null) {
      throw refused(
          "is not set, so there is no run to resume",
          "Set the journal file with %s.".formatted(Setting.JOURNAL));
    }
    if (journal.entries().isEmpty()) {
      journal.close();
      throw withoutRun();
    }
    return journal;
  }

  private RefusedException withoutRun() {
    return refused(
        "contains no run of '" + name + "'", "Check the journal file and the name of the runbook.");
  }

  private static RefusedException ended(String found, @Nullable Throwable cause) {
    String next =
        "For a new recovery, read and accept a new plan: %s.".formatted(Setting.ACCEPT_NEW_RUN);
    return Refusals.refused(Code.RUN_ENDED, found, next, cause);
  }

  private RefusedException refused(String found, String next) {
    String journal = settings.journalName();
    String text = "The journal " + (journal == null ? "" : journal + " ") + found + ".";
    return Refusals.refused(Code.JOURNAL_UNUSABLE, text, next);
  }
}
