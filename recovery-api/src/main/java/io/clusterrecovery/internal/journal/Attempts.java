package io.clusterrecovery.internal.journal;

import io.clusterrecovery.Change;
import io.clusterrecovery.Moment;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.RunbookPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The attempts of one run, read from its journal. */
public final class Attempts {
  /** The key of a plan that somebody has accepted. The last one counts. */
  public static final String ACCEPTED = "accepted-plan";

  /** The key of the reason why the accepted plan counts no more. */
  public static final String LAPSED = "acceptance-lapsed";

  private final Map<String, Step> steps = new LinkedHashMap<>();
  private final List<Moment> changes = new ArrayList<>();
  private final Map<String, Integer> begunChanges = new HashMap<>();
  private final Set<String> changedSinceAcceptance = new HashSet<>();
  private String runbook = "";
  private String run = "";
  private Step current = new Step("", Instant.EPOCH);
  private @Nullable String accepted;
  private @Nullable String lapsed;
  private boolean stopped;
  private boolean finished;
  private boolean rolledBack;

  /** One step of the runbook, in all attempts. */
  private static final class Step {
    final String name;
    final Instant started;
    final List<Change> done = new ArrayList<>();
    Instant attempt;
    long millis;
    Outcome outcome = Outcome.FAILED;
    boolean succeeded;

    Step(String name, Instant started) {
      this.name = name;
      this.started = started;
      this.attempt = started;
    }
  }

  private Attempts() {}

  /** Reads the lines of one run. */
  public static Attempts of(List<JournalEntry> entries) {
    Attempts attempts = new Attempts();
    entries.forEach(attempts::read);
    return attempts;
  }

  public State state() {
    if (run.isEmpty()) {
      return State.NOT_BEGUN;
    }
    if (rolledBack) {
      return State.ROLLED_BACK;
    }
    if (finished) {
      return State.FINISHED;
    }
    return stopped ? State.STOPPED : State.NOT_ENDED;
  }

  public String runbook() {
    return runbook;
  }

  public String run() {
    return run;
  }

  public Optional<RunbookPlan> accepted() {
    return Optional.ofNullable(accepted).map(RunbookPlan::fromJson);
  }

  /** {@return why the run needs a newly accepted plan, as a sentence} */
  public Optional<String> lapsed() {
    return Optional.ofNullable(lapsed);
  }

  /** {@return the steps that have begun a change since the plan was accepted} */
  public Set<String> changedSinceAcceptance() {
    return Set.copyOf(changedSinceAcceptance);
  }

  /** {@return the steps that have succeeded, and have begun no change since} */
  public List<String> succeeded() {
    return steps.values().stream().filter(step -> step.succeeded).map(step -> step.name).toList();
  }

  /** {@return each change that was begun; one that has no end counts as failed} */
  public List<Moment> changes() {
    return List.copyOf(changes);
  }

  /** {@return each step that was reached, with its last outcome and all its changes} */
  public List<Report.Step> steps() {
    return steps.values().stream()
        .map(s ->
            new Report.Step(s.name, s.started, s.millis, 0, s.outcome, List.copyOf(s.done), null))
        .toList();
  }

  private void read(JournalEntry entry) {
    switch (entry.kind()) {
      case RUN, NEXT_RUN -> begin(entry);
      case RESUMED -> stopped = false;
      case STEP -> beginStep(entry);
      case INTENT -> beginChange(entry);
      case DONE -> endChange(entry);
      case FAILED -> {}
      case STEP_END -> endStep(entry);
      case RUN_END -> end(entry);
      case ROLLBACK -> rolledBack = true;
      case VALUE -> readValue(entry);
    }
  }

  /** A crash can come between this line and that of the accepted plan. */
  private void begin(JournalEntry entry) {
    runbook = entry.key();
    run = entry.detail();
    if (entry.kind() == JournalEntry.Kind.NEXT_RUN) {
      lapsed = "The journal has no accepted plan for this run.";
    }
  }

  private void end(JournalEntry entry) {
    stopped = true;
    finished |= entry.detail().equals(Outcome.DONE.name());
  }

  private void beginStep(JournalEntry entry) {
    current = steps.computeIfAbsent(entry.key(), name -> new Step(name, entry.at()));
    current.attempt = entry.at();
  }

  private void endStep(JournalEntry entry) {
    Outcome outcome = Outcome.valueOf(entry.detail());
    current.millis += millis(current.attempt, entry.at());
    current.succeeded |= outcome == Outcome.DONE || outcome == Outcome.UNCHANGED;
    current.outcome =
        outcome == Outcome.UNCHANGED && !current.done.isEmpty() ? Outcome.DONE : outcome;
  }

  /** Earlier releases let a resume change something after a step, or the run, had succeeded. */
  private void beginChange(JournalEntry entry) {
    finished = false;
    current.succeeded = false;
    current.outcome = Outcome.FAILED;
    changedSinceAcceptance.add(current.name);
    begunChanges.put(entry.key(), changes.size());
    changes.add(moment(entry.at(), entry.at(), entry.detail(), Outcome.FAILED));
  }

  private void endChange(JournalEntry entry) {
    Change change = ChangeText.read(entry, current.name, this::accepted);
    current.done.add(change);
    Integer begun = begunChanges.remove(entry.key());
    if (begun != null) {
      changes.set(
          begun, moment(changes.get(begun).at(), entry.at(), change.toString(), Outcome.DONE));
    }
  }

  private void readValue(JournalEntry entry) {
    if (entry.key().equals(ACCEPTED)) {
      accepted = entry.detail();
      lapsed = null;
      changedSinceAcceptance.clear();
    } else if (entry.key().equals(LAPSED)) {
      lapsed = entry.detail();
    }
  }

  private Moment moment(Instant from, Instant to, String what, Outcome outcome) {
    return new Moment(from, millis(from, to), current.name, Moment.Kind.CHANGE, what, outcome, 0);
  }

  private static long millis(Instant from, Instant to) {
    return Math.max(0, Duration.between(from, to).toMillis());
  }
}
