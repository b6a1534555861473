package io.clusterrecovery;

import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.report.ReportBundle;
import io.clusterrecovery.internal.report.ReportCollector;
import io.clusterrecovery.internal.stored.Participants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The history of a journal's latest run, across all attempts. Immutable. */
public final class RunHistory {
  private final Journal journal;
  private final Attempts attempts;

  /** The progress of a run. */
  public enum State {
    /** The journal has no run. */
    NOT_BEGUN,
    /** The last attempt has no end: it still works, or its process was killed. */
    NOT_ENDED,
    /** The last attempt was refused, has failed, or has reached a limit. */
    STOPPED,
    /** All steps have succeeded. */
    FINISHED,
    /**
     * A run that is {@linkplain Runbook.Builder#undoing undoing} this one has begun its changes.
     */
    ROLLED_BACK
  }

  /** Takes a copy of the journal's lines. */
  RunHistory(Journal journal) {
    this.journal = journal.inMemory();
    this.attempts = Attempts.of(journal.entries());
  }

  /**
   * {@return what a journal file tells} Changes nothing, and needs no lock. Do not call this in a
   * process that goes on with that run: on POSIX systems, reading the file ends the process's lock.
   *
   * @throws RefusedException if the journal cannot be read
   */
  public static RunHistory read(Path journal) {
    return new RunHistory(Files.exists(journal) ? Journal.readOnly(journal) : Journal.empty());
  }

  /** {@return how far the run has come} */
  public State state() {
    return attempts.state();
  }

  /** {@return the run's id, if it has begun} */
  public Optional<RunId> run() {
    return state() == State.NOT_BEGUN ? Optional.empty() : Optional.of(new RunId(attempts.run()));
  }

  /** {@return whether any attempt has begun a change} */
  public boolean hasChanges() {
    return journal.hasChanges();
  }

  /**
   * {@return the changes that any attempt has begun, in their order} Each is the name of its step,
   * a slash, and the {@link Change#id()}. A step that undoes the run can use them.
   */
  public List<String> begun() {
    return journal.entries().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.INTENT)
        .map(JournalEntry::key)
        .distinct()
        .toList();
  }

  /**
   * {@return the values that steps have stored with {@link RunContext#once}, in their order} Each
   * key begins with the name of its step and a slash. The values can be secret.
   */
  public Map<String, String> remembered() {
    Map<String, String> values = new LinkedHashMap<>();
    journal.entries().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.VALUE)
        .forEach(entry -> values.putIfAbsent(entry.key(), entry.detail()));
    return Collections.unmodifiableMap(values);
  }

  /** {@return the names of the steps that have succeeded, and have begun no change since} */
  public List<String> succeeded() {
    return attempts.succeeded();
  }

  /** {@return the plan that was accepted last, if the run has one} */
  public Optional<RunbookPlan> accepted() {
    return attempts.accepted();
  }

  /** {@return the new masters that the accepted plan names} */
  public List<Master> newMasters() {
    return accepted().map(plan -> Participants.masters(plan, Participants.NEW)).orElse(List.of());
  }

  /** {@return the lost masters that the accepted plan names} */
  public List<Master> lostMasters() {
    return accepted().map(plan -> Participants.masters(plan, Participants.LOST)).orElse(List.of());
  }

  /** {@return the tasks that people must still do} A run that was rolled back has none. */
  public List<String> remaining() {
    return state() == State.ROLLED_BACK ? List.of() : new TaskLog(journal).open();
  }

  /** {@return the report of a finished run} It has no plans, waits, output and goals. */
  public Optional<Report> report() {
    if (state() != State.FINISHED) {
      return Optional.empty();
    }
    String name = attempts.runbook();
    Instant end = journal.entries().getLast().at();
    ReportCollector collector =
        new ReportCollector(attempts.steps().stream().map(Report.Step::name).toList());
    collector.earlier(name, attempts, new DecisionLog(journal, "").decisions());
    collector.remains(name, end, remaining());
    return Optional.of(
        collector.report(
            name, new RunId(attempts.run()), Outcome.DONE, Map.of(), Map.of(), null, null));
  }

  /**
   * Writes a zip archive for people who help, as {@link Report#bundle} does, also of a run that was
   * killed. It has the accepted plan, and the journal with its stored values masked.
   *
   * @param texts further files by their names, such as a report that you have kept
   * @throws UncheckedIOException if the file cannot be written or already exists
   */
  public void bundle(Path zip, Map<String, String> texts) {
    Map<String, String> all = new TreeMap<>(texts);
    accepted().ifPresent(plan -> all.put("accepted-plan.txt", plan.details() + "\n"));
    try {
      ReportBundle.of(journal.entries(), all).write(zip);
    } catch (IOException e) {
      throw new UncheckedIOException("the bundle cannot be written to " + zip, e);
    }
  }

  @Override
  public String toString() {
    return state() == State.NOT_BEGUN
        ? "no run"
        : Printable.line(
            "Run %s of '%s': %s".formatted(attempts.run(), attempts.runbook(), state()));
  }
}
