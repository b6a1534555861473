package io.clusterrecovery;

import io.clusterrecovery.internal.Deadline;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.PermissionLog;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.locks.HostLocks;
import io.clusterrecovery.internal.locks.Person;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.plan.StepIntents;
import io.clusterrecovery.internal.report.TimeLedger;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Input;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A runbook's settings besides its steps. */
final class RunbookSettings {
  private static final Duration DEFAULT_DEADLINE = Duration.ofHours(2);

  final List<RemoteHost> lockOn = new ArrayList<>();
  final Map<String, String> intents = new HashMap<>();

  /** What the caller has declared that its steps depend on, by their names. */
  final Map<String, List<String>> inputs = new HashMap<>();

  /** The steps that a caller has added, and not the SDK itself. */
  final Set<String> callersSteps = new HashSet<>();

  /** The steps that may be planned while the others are. */
  final Set<String> independent = new HashSet<>();

  Clock clock = Clock.system();
  EventListener listener = DefaultListener.next();
  Confirmation confirmation = Confirmation.ALL;
  Duration deadline = DEFAULT_DEADLINE;
  @Nullable RunId runId;
  @Nullable Path journal;
  @Nullable JournalStore journalStore;
  @Nullable RemoteHost journalCopyOn;
  @Nullable String owner;
  @Nullable String takeOver;
  @Nullable Path undone;
  @Nullable String decidedBy;

  /** Tells where the cluster stands after a failure. */
  @Nullable Supplier<String> standing;

  RunbookSettings copy() {
    RunbookSettings copy = new RunbookSettings();
    copy.lockOn.addAll(lockOn);
    copy.intents.putAll(intents);
    copy.inputs.putAll(inputs);
    copy.callersSteps.addAll(callersSteps);
    copy.independent.addAll(independent);
    copy.clock = clock;
    copy.listener = listener;
    copy.confirmation = confirmation;
    copy.deadline = deadline;
    copy.runId = runId;
    copy.journal = journal;
    copy.journalStore = journalStore;
    copy.journalCopyOn = journalCopyOn;
    copy.owner = owner;
    copy.takeOver = takeOver;
    copy.undone = undone;
    copy.decidedBy = decidedBy;
    copy.standing = standing;
    return copy;
  }

  RunId newRunId() {
    return runId == null ? RunId.startingAt(clock.now()) : runId;
  }

  /**
   * Plans each step as far as that is possible now. No listener hears of it.
   *
   * @param inMemory a copy of the journal of a run that has begun, or null
   * @param follows the run before this one in the same journal, or null
   */
  RunbookPlan plan(
      String name,
      List<RunbookStep<?>> steps,
      RunId id,
      @Nullable Journal inMemory,
      @Nullable RunId follows) {
    return PortWatch.during(() -> plan(name, steps, planning(steps, id, inMemory, follows), null));
  }

  RunSettings planning(
      List<RunbookStep<?>> steps, RunId id, @Nullable Journal inMemory, @Nullable RunId follows) {
    return new RunSettings(
        id,
        clock,
        EventListener.NONE,
        confirmation,
        Deadline.none(),
        new RunMemory(inMemory),
        permissions(id, follows, steps, inMemory, AcceptedPlan.anything()),
        new DecisionLog(null, person()),
        new TaskLog(inMemory),
        new TimeLedger(),
        new BetweenStepsObserver(),
        new ResumedChecks(),
        new ConcurrentHashMap<>());
  }

  /** Likewise; {@code kept} plans its own step. */
  RunbookPlan plan(
      String name, List<RunbookStep<?>> steps, RunSettings planning, @Nullable KeptStep<?> kept) {
    RunContext run = RunContext.of(planning);
    String person = person();
    List<RunbookStep<?>> started = new ArrayList<>(steps);
    started.replaceAll(
        step -> independent.contains(step.ref().name()) ? step.startPlanning(run) : step);
    List<RunbookPlan.Ahead> ahead = new ArrayList<>();
    started.forEach(step ->
        ahead.add(
            kept != null && kept.is(step)
                ? kept.planAhead(person)
                : step.planAhead(run, person, intentOf(step), ahead)));
    Map<String, List<Input>> ofCaller =
        callersSteps.stream().collect(Collectors.toMap(step -> step, this::inputsOf));
    return new RunbookPlan(
        name, StepIntents.noted(StepInputs.noted(ahead, ofCaller, intents), intents));
  }

  /** {@return the declared inputs of a step with its description; empty if none were declared} */
  List<Input> inputsOf(String step) {
    List<String> declared = inputs.get(step);
    return declared == null
        ? List.of()
        : Stream.concat(
                Stream.of(new Input(step, intents.getOrDefault(step, step), true)),
                declared.stream().map(value -> new Input(step, value, false)))
            .toList();
  }

  String intentOf(RunbookStep<?> step) {
    return intents.getOrDefault(step.ref().name(), step.ref().name());
  }

  /** The person who decides, and from where. */
  String person() {
    return Person.here(decidedBy, owner);
  }

  /** The permissions of a run of these steps. */
  RunPermissions permissions(
      RunId run,
      @Nullable RunId follows,
      List<RunbookStep<?>> steps,
      @Nullable Journal journal,
      AcceptedPlan accepted) {
    PermissionLog log = new PermissionLog(journal);
    HostLocks.Terms terms = new HostLocks.Terms(owner, takeOver, journalName(), text(undone));
    HostLocks locks = new HostLocks(run, follows, terms, clock, log);
    locks.lockAlso(lockOn);
    steps.forEach(step -> locks.lockAlso(step.hosts()));
    return new RunPermissions(accepted, locks, log);
  }

  /** {@return the journal in words, or null if there is none} */
  @Nullable String journalName() {
    return journalStore == null ? text(journal) : journalStore.toString();
  }

  /** Opens the journal, if there is one; a file is made if it is not there. */
  @Nullable Journal openJournal() {
    if (journalStore != null) {
      return Journal.open(journalStore, clock);
    }
    return journal == null ? null : Journal.open(journal, clock);
  }

  private static @Nullable String text(@Nullable Path file) {
    return file == null ? null : file.toAbsolutePath().toString();
  }
}
