package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.Deadline;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.locks.HostLocks;
import io.clusterrecovery.internal.locks.Person;
import io.clusterrecovery.internal.plan.PlanMaker;
import io.clusterrecovery.internal.report.TimeLedger;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.plan.Attempt;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.Replanning;
import io.clusterrecovery.internal.shared.plan.SingleOperation;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.DefaultClock;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a running step: the run's id, clock, deadline and listener, and the changes so
 * far.
 *
 * <p>Thread-safe; a step uses it from one thread.
 */
public final class RunContext {

  static {
    Goal.accessBy((run, goal) -> run.settings().goals().put(run.step, goal));
    Permissions.accessBy(RunContext::permissions);
    Composition.accessBy(run -> run.scope.composition());
    Attempt.accessBy(run -> run.settings().looks());
    SingleOperation.accessBy(
        run -> run.isStandalone() ? Optional.of(new StandaloneRun(run)) : Optional.empty());
  }

  /** Shared with the contexts that are derived from this one. See {@link #continueAs}. */
  private final AtomicReference<RunSettings> settings;

  private final String step;
  private final ChangeRecorder changes;
  private final String system;

  private final Scope scope;

  /** The arguments of {@link #atEnd} and {@link #lockAlso} for one plan or step. */
  private record Scope(
      Queue<Runnable> releases, Queue<RemoteHost> hosts, Optional<Composition> composition) {
    Scope(Optional<Composition> composition) {
      this(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>(), composition);
    }
  }

  private RunContext(RunSettings settings, String step, @Nullable ChangeRecorder outer) {
    this(new AtomicReference<>(settings), step, outer);
  }

  private RunContext(
      AtomicReference<RunSettings> settings, String step, @Nullable ChangeRecorder outer) {
    this(
        settings,
        step,
        new ChangeRecorder(() -> requireNonNull(settings.get()), step, outer),
        "",
        new Scope(Optional.empty()));
  }

  private RunContext(
      AtomicReference<RunSettings> settings,
      String step,
      ChangeRecorder changes,
      String system,
      Scope scope) {
    this.settings = settings;
    this.step = step;
    this.changes = changes;
    this.system = system;
    this.scope = scope;
  }

  /** {@return a context for a single operation: the system's clock, no listener, no deadline} */
  public static RunContext standalone() {
    return builder().build();
  }

  /** {@return a builder of a context} */
  public static Builder builder() {
    return new Builder();
  }

  /** {@return the run's id} */
  public RunId runId() {
    return settings().runId();
  }

  /** {@return the run's clock} */
  public Clock clock() {
    return settings().clock();
  }

  /** {@return the step's name in events and in the journal} */
  public String step() {
    return step;
  }

  /** {@return the given limit, or the time until the run's deadline if that is shorter} */
  public Duration within(Duration limit) {
    return settings().deadline().within(limit);
  }

  /**
   * {@return whether somebody is asked before each change} That is so if the run has another {@link
   * Confirmation} than {@link Confirmation#ALL}.
   */
  public boolean asksBeforeChanges() {
    return !settings().confirmation().equals(Confirmation.ALL);
  }

  /** {@return the step's plan; if the current state cannot be read, the plan contains a refusal} */
  public Plan plan(RecoveryStep<?> step) {
    Plan plan = named(step).releasing(own -> own.withUnwritable(own.prepare(step).plan()));
    return this.step.isEmpty() ? PlanMaker.named(plan, settings().decisions().by()) : plan;
  }

  /**
   * Carries a step out: reads the current state, plans, makes the changes, verifies the result.
   *
   * @throws RefusedException if the plan has refusals; nothing was changed
   * @throws StepFailedException if the step failed after its first change
   * @throws TimedOutException if a wait reached its limit after the first change
   */
  public <R> R carryOut(RecoveryStep<R> step) {
    return locked(step, own -> own.perform(own.prepare(step)));
  }

  /**
   * Carries out a plan that was made earlier. Refuses if something has changed since then.
   *
   * @throws RefusedException with {@link Code#PLAN_DRIFTED} and the differences; or with {@link
   *     Code#PLAN_OF_OTHER_VERSION} if the plans may differ only in their wording
   */
  public <R> R carryOut(RecoveryStep<R> step, Plan accepted) {
    return locked(
        step,
        own -> {
          Prepared<R> prepared = Replanning.run(List.of(accepted), () -> own.prepare(step));
          PlanDrift.require(accepted, prepared.plan());
          own.accepted(accepted);
          return own.perform(prepared);
        });
  }

  private void accepted(Plan plan) {
    permissions().markAccepted(plan);
    String what = "the plan '%s' for %s".formatted(plan.operation(), plan.target());
    String person = settings().decisions().by();
    decided(Decision.Kind.ACCEPTED, PlanMaker.accepted(what, PlanMaker.of(plan), person));
  }

  private <R> R locked(RecoveryStep<R> step, Function<RunContext, R> act) {
    RunContext own = named(step);
    if (!this.step.isEmpty()) {
      return own.releasing(act);
    }
    try {
      return own.settings()
          .locks()
          .during(() -> own.releasing(last -> last.besideNoOldCluster(act.apply(last))), own::line);
    } catch (RecoveryException e) {
      // There is neither a result nor a report that could list them.
      own.remaining().forEach(task -> own.line(FactNames.REMAINS + ": " + task));
      throw StandaloneAdvice.reword(e);
    }
  }

  /** {@return the result of an operation by itself, unless the old cluster serves again} */
  private <R> R besideNoOldCluster(R result) {
    try {
      settings().permissions().oldCluster().requireNone();
      return result;
    } catch (RecoveryException e) {
      throw changes.translated(e);
    }
  }

  /**
   * Makes one change. Writes it to the journal and reports it as an event, before and after. An
   * interrupted run stops here, before the change, and so does one that has lost a lock or another
   * permission.
   */
  public void change(Change change, Runnable act) {
    stopIfInterrupted();
    settings().locks().requireNoneLost();
    Duration start = clock().elapsed();
    try {
      changes.perform(change, act);
    } finally {
      settings().times().add(system, start, clock().elapsed());
    }
  }

  /**
   * Asks the run's {@link Confirmation} now about changes that {@link #change} makes later, and
   * then without a question. Call this before a check that must not grow old while a person thinks.
   */
  public void confirm(List<Change> later) {
    later.forEach(changes::confirmAhead);
  }

  /**
   * Records that the step has taken back whatever this failed change may have done. A failure of
   * the step then no longer lists its result as unknown.
   */
  public void markUndone(Change failed) {
    changes.markUndone(requireNonNull(failed, "failed"));
  }

  /**
   * Records that the other system has rejected this begun change. The step's {@link #failure} stays
   * a {@link StepFailedException}, and does not list the change's result as unknown.
   */
  public void markRejected(Change begun) {
    changes.markRejected(requireNonNull(begun, "begun"));
  }

  /**
   * Waits until a probe returns {@link Poll.Done}, within the wait's limit and the run's deadline.
   *
   * @return the result of the wait
   * @throws RecoveryException at the limit, at an interrupt, or if the probe returns {@link
   *     Poll.Never}
   */
  public <T> T await(Wait wait, Supplier<Poll<T>> probe) {
    return new Waiting<T>(settings(), step, wait, changes, system)
        .until(() -> {
          settings().locks().requireNoneLost();
          return probe.get();
        });
  }

  /**
   * {@return this context for waits and changes at that system} The report tells how much of the
   * run's time the system took. Time that no system took counts as the program's own.
   *
   * @param system the name of the system, such as {@code etcd}
   */
  public RunContext at(String system) {
    return new RunContext(settings, step, changes, requireNonNull(system, "system"), scope);
  }

  /**
   * Makes a call, and repeats it after temporary failures. The call must be safe to repeat. Makes
   * at most four attempts, with growing, random pauses from 200 ms, within the run's deadline.
   *
   * @param call the name of the call for the event of a retry
   * @param passing tells whether a failure is temporary
   * @throws RuntimeException the last failure
   * @throws RecoveryException at an interrupt during a pause, with the last failure as its cause
   */
  public <T> T retrying(String call, Predicate<Throwable> passing, Supplier<T> attempt) {
    return retrying(call, Retries.of(passing), attempt);
  }

  /**
   * Makes a call, and repeats it as the rules say, within the run's deadline. The call must be safe
   * to repeat.
   *
   * @param call the name of the call for the event of a retry
   * @throws RuntimeException the last failure
   * @throws RecoveryException at an interrupt during a pause, with the last failure as its cause
   */
  public <T> T retrying(String call, Retries retries, Supplier<T> attempt) {
    RetryPause pause = new RetryPause(settings(), step, changes, call);
    return new TransientRetry<T>(call, retries).retry(attempt, pause::before);
  }

  /**
   * {@return the first value for this key in this run} A resumed run gets the same value again. Use
   * this for random tokens and time stamps.
   */
  public String once(String key, Supplier<String> first) {
    return settings().memory().once(settings().memory().keyOf(step, key), first);
  }

  /** {@return the stored value for this key, if there is one} */
  public Optional<String> remembered(String key) {
    return settings().memory().get(settings().memory().keyOf(step, key));
  }

  /**
   * Releases something that the step needs from its preparation on, such as a temporary file: when
   * the step has ended in any way, or when its plan is made, if it is only planned.
   *
   * @param release must not throw
   */
  public void atEnd(Runnable release) {
    scope.releases().add(requireNonNull(release, "release"));
  }

  /**
   * Adds a host to those of {@link RecoveryStep#hosts()}. Call this while the step plans, for a
   * host that it changes only if the host answers.
   */
  public void lockAlso(RemoteHost host) {
    scope.hosts().add(host);
  }

  /**
   * Repeats a look before each later step of this attempt, until the look returns true or throws. A
   * step that has only submitted a change can so store, with {@link #once}, when that took effect.
   * Does nothing outside a runbook.
   *
   * @param look gets a context of this step; must change nothing, and keep to {@link #within}
   */
  public void lookBetweenSteps(Predicate<RunContext> look) {
    settings().looks().add(step, requireNonNull(look, "look"));
  }

  /** Reports a line of output, or a remark. */
  public void line(String text) {
    tell(new Event.Line(now(), step, text));
  }

  /**
   * Records a decision of the person who runs this step, for the report and the journal. Call this
   * while the step acts, not while it plans. A decision that this person has already made in this
   * run is recorded only once, also after a resume.
   *
   * @param what the object of the decision: {@code decided(RELEASED, "the controllers")} is read as
   *     "released the controllers"
   */
  public void decided(Decision.Kind kind, String what) {
    settings().decided(step, kind, what);
  }

  /**
   * Records a task that people must do after this step. The report lists it until a step calls
   * {@link #resolved}, also after a failure or a resume. Call this while the step acts; for a task
   * that is known beforehand, use {@link Plan.Builder#remains}.
   *
   * @param task one imperative sentence or two; the same text is listed once
   */
  public void remains(String task) {
    changes.tasks().add(Task.of(requireNonNull(task, "task")));
  }

  /**
   * Records the tasks that a look at one subject has found, and closes all other tasks about that
   * subject, also those of other steps and of earlier attempts. Call this while the step acts, and
   * not after a look that has failed.
   *
   * @param subject the name of the thing that was looked at, such as {@code firewall of master-3}
   * @param tasks empty if nothing is left to do there
   * @throws IllegalArgumentException if the subject has a tab or a line end
   */
  public void remainsFor(String subject, List<String> tasks) {
    if (subject.contains("\t") || subject.contains("\n")) {
      throw new IllegalArgumentException("a subject must have no tab and no line end");
    }
    changes.tasks().replace(subject, List.copyOf(tasks));
  }

  /**
   * Takes a task off the list, because this step has done it or has seen that it is done. The task
   * can be one of another step, or of an earlier attempt. Does nothing if no such task is open.
   *
   * @param task the same text as in {@link #remains} or {@link Plan.Builder#remains}
   */
  public void resolved(String task) {
    changes.tasks().resolve(requireNonNull(task, "task"));
  }

  /**
   * {@return the open tasks of this step so far} These are the tasks of its plan, of its earlier
   * attempts in a resumed run, and of the steps that it has carried out.
   */
  public List<String> remaining() {
    return changes.tasks().remaining();
  }

  /** Reports the progress of a transfer. */
  public void transferred(TransferProgress progress) {
    tell(new Event.Transfer(now(), step, progress));
  }

  /** {@return the changes completed so far, in order} */
  public List<Change> changed() {
    return changes.completed();
  }

  /** {@return the error for a failed verification, or for a step that cannot continue} */
  public RecoveryException failure(
      Code code, String found, String next, @Nullable Throwable cause) {
    return changes.failure(code, found, next, cause);
  }

  /** Ends the step here if its thread was interrupted. The thread's interrupt flag stays set. */
  public void stopIfInterrupted() {
    if (Thread.currentThread().isInterrupted()) {
      throw changes.failure(
          Code.INTERRUPTED, "The run was interrupted.", "Resume the run when you are ready.", null);
    }
  }

  RunContext forStep(String name) {
    return new RunContext(
        settings, name, new ChangeRecorder(this::settings, name, changes), "", scope);
  }

  /** Plans or carries out one step, and then runs what the step gave to {@link #atEnd}. */
  <T> T releasing(Function<RunContext, T> work) {
    RunContext own =
        new RunContext(settings, step, changes, system, new Scope(scope.composition()));
    try {
      return PortWatch.during(() -> DefaultClock.during(clock(), () -> work.apply(own)));
    } finally {
      own.release();
    }
  }

  /** Runs what was given to {@link #atEnd}, once. */
  void release() {
    for (Runnable next = scope.releases().poll(); next != null; next = scope.releases().poll()) {
      next.run();
    }
  }

  /**
   * Makes the context of a plan that of its run. A prepared step may have kept this context, and
   * must then reach the run's journal, locks, listener and deadline through it.
   */
  void continueAs(RunSettings run) {
    RunSettings planning = settings();
    settings.set(run);
    planning.memory().copyTo(run.memory());
    run.locks().lockAlso(planning.locks().hosts());
  }

  /** {@return this context for the plan of a caller's step} */
  RunContext composing(Composition composition) {
    return new RunContext(
        settings,
        step,
        changes,
        system,
        new Scope(scope.releases(), scope.hosts(), Optional.of(composition)));
  }

  RunPermissions.OfStep permissions() {
    return settings().permissions().of(step);
  }

  RunSettings settings() {
    return requireNonNull(settings.get());
  }

  void replaceSettings(RunSettings now) {
    settings.set(now);
  }

  private boolean isStandalone() {
    return settings().permissions().isStandalone();
  }

  /** An operation by itself is known by its own name. */
  private RunContext named(RecoveryStep<?> operation) {
    return step.isEmpty()
        ? new RunContext(settings().lockingByItself(), operation.operation(), changes)
        : this;
  }

  /** Prepares a step of a runbook, which may rely on what the person has just seen. */
  <R> Prepared<R> prepareAgain(Supplier<RecoveryStep<R>> step) {
    return Replanning.run(settings().permissions().justRead(), () -> prepare(step.get()));
  }

  <R> Prepared<R> prepare(RecoveryStep<R> step) {
    return withLocks(PlanOrRefusal.of(step, this), step);
  }

  /** {@return the preparation, whose plan has the present state of the locks} */
  <R> Prepared<R> withLocks(Prepared<R> looked, RecoveryStep<R> step) {
    Plan plan =
        settings()
            .locks()
            .shownIn(
                this.step,
                looked.plan(),
                Stream.concat(step.hosts().stream(), scope.hosts().stream()).toList());
    return new Prepared<>(isStandalone() ? StandaloneAdvice.reword(plan) : plan, looked.act());
  }

  Plan withUnwritable(Plan plan) {
    return settings().locks().withUnwritable(plan);
  }

  <R> R perform(Prepared<R> prepared) {
    Plan plan = prepared.plan();
    tell(new Event.Planned(now(), step, plan));
    settings().decided(step, plan.vouched(), plan.forced());
    if (!plan.refusals().isEmpty()) {
      Throwable cause = prepared.act() instanceof PlanOrRefusal.Failed<R> f ? f.cause() : null;
      throw cause instanceof RefusedException r ? r : new RefusedException(plan.refusals(), cause);
    }
    permissions().requireConsent(plan, settings().memory());
    settings().locks().take(plan, this::line);
    RunContext own = forStep(step);
    own.changes.tasks().plan(OpenTasks.of(plan));
    try {
      R result =
          LibraryConflicts.refusing(() ->
              settings()
                  .locks()
                  .proving(() -> UnreadNotes.collect(own::line, () -> prepared.act().apply(own))));
      own.changes.tasks().commitPlanned();
      return result;
    } catch (RuntimeException e) {
      throw own.changes.translated(e);
    }
  }

  @Override
  public String toString() {
    String where = step.isEmpty() ? "" : ", step '" + step + "'";
    return "run %s%s, %s changes so far".formatted(runId(), where, changed().size());
  }

  private void tell(Event event) {
    settings().tell(event);
  }

  private Instant now() {
    return clock().now();
  }

  /** Collects the settings of a context. Not thread-safe. */
  public static final class Builder {
    private Clock clock = new DefaultClock();
    private EventListener listener = DefaultListener.next();
    private Confirmation confirmation = Confirmation.ALL;
    private @Nullable RunId runId;
    private @Nullable Duration deadline;
    private @Nullable String owner;
    private @Nullable String takeOver;
    private @Nullable String decidedBy;

    private Builder() {}

    /** Sets the clock; the system's clock by default. */
    public Builder clock(Clock clock) {
      this.clock = requireNonNull(clock, "clock");
      return this;
    }

    /** Sets the listener for events; none by default. */
    public Builder listener(EventListener listener) {
      this.listener = requireNonNull(listener, "listener");
      return this;
    }

    /** Sets the confirmation that is asked before each change; none by default. */
    public Builder confirming(Confirmation confirmation) {
      this.confirmation = requireNonNull(confirmation, "confirmation");
      return this;
    }

    /** Sets the run's id; a new one by default. */
    public Builder runId(RunId runId) {
      this.runId = requireNonNull(runId, "runId");
      return this;
    }

    /** Sets how long the whole run may take from now on; no limit by default. */
    public Builder deadline(Duration deadline) {
      this.deadline = requireNonNull(deadline, "deadline");
      return this;
    }

    /**
     * Sets the owner's name for the locks on hosts, such as {@code alice@laptop}; by default, the
     * user and the machine of this process.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder owner(String owner) {
      this.owner = SetOnce.value("owner", this.owner, owner);
      return this;
    }

    /**
     * Takes over the locks of that owner by force. Use the owner's name from the refusal with
     * {@link Code#HOST_LOCKED}. First make sure that nothing of that run is active any more,
     * because that run stops only before its next change. The plan and the report show the
     * takeover. Locks of other owners are still refused.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder takeOver(String owner) {
      this.takeOver = SetOnce.value("takeOver", this.takeOver, requireNonNull(owner, "owner"));
      return this;
    }

    /**
     * Sets the name of the person who decides, such as {@code Alice Example}; by default, the name
     * in {@link #owner}. Plans and events name this person, the system user and the machine.
     *
     * @throws IllegalArgumentException if it is empty or longer than one line
     * @throws IllegalStateException if it was already set
     */
    public Builder decidedBy(String name) {
      this.decidedBy = SetOnce.value("decidedBy", decidedBy, Person.name(name));
      return this;
    }

    /** {@return the context} */
    public RunContext build() {
      RunId id = runId == null ? RunId.startingAt(clock.now()) : runId;
      Deadline end = deadline == null ? Deadline.none() : Deadline.in(deadline, clock);
      RunPermissions permissions =
          RunPermissions.standalone(id, new HostLocks.Terms(owner, takeOver, null, null), clock);
      RunMemory memory = new RunMemory(null);
      DecisionLog decisions = new DecisionLog(null, Person.here(decidedBy, owner));
      return new RunContext(
          new RunSettings(
              id,
              clock,
              listener,
              confirmation,
              end,
              memory,
              permissions,
              decisions,
              new TaskLog(null),
              new TimeLedger(),
              new BetweenStepsObserver(),
              new ResumedChecks(),
              new ConcurrentHashMap<>()),
          "",
          null);
    }

    @Override
    public String toString() {
      return "run context, not built yet";
    }
  }

  static RunContext of(RunSettings settings) {
    return new RunContext(settings, "", null);
  }
}
