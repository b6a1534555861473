package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.locks.Person;
import io.clusterrecovery.internal.report.ProgressCollector;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.plan.Expiry;
import io.clusterrecovery.internal.shared.plan.Replanning;
import io.clusterrecovery.internal.shared.plan.SdkSteps;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * For callers who compose operations themselves: a list of steps behind one plan and one approval.
 * They run in order, with one deadline and one journal. For a whole recovery that the SDK composes,
 * use {@code ClusterRestore} in {@code recovery-site}.
 *
 * <ol>
 *   <li>Each step makes its plan when its turn comes. If a step refuses, the run ends.
 *   <li>Before the first change, the run locks the hosts that it will change. Other runs cannot
 *       change them at the same time.
 *   <li>Each change is written to the journal before and after it is made.
 *   <li>Later steps get the result of an earlier step by its {@link StepRef}.
 * </ol>
 *
 * <p>A built runbook is immutable; run it from one thread at a time.
 *
 * <p>After a resume, the report covers the changes and tasks of all attempts; its waits, plans and
 * output are those of the last one. A task is closed only when a later check finds it done. Your
 * own steps record tasks with {@code Plan.Builder.remains} and {@code RunContext.remains}.
 *
 * <p>Screens leave out steps that do not apply, and warnings that a later step resolves; {@code
 * details()}, JSON and the journal have everything. Advice names Java calls. Your own front end can
 * replace them with its options by {@code textIn}, {@code summaryIn}, {@code detailsIn}, {@code
 * toHtmlIn} and {@code ConsoleProgress.withWords}.
 */
public final class Runbook {
  private final String name;
  private final RunOrder order;
  private final RunbookSettings settings;

  private Runbook(Builder settings) {
    this.name = settings.name;
    this.settings = settings.settings.copy();
    this.order =
        settings.sorting.apply(new ComposedSteps(this.settings).of(List.copyOf(settings.steps)));
  }

  /** {@return a builder of a runbook of that name} */
  public static Builder named(String name) {
    return new Builder(name);
  }

  /**
   * {@return the plan of each step, as far as it can be known now} For a step that depends on
   * earlier results, the plan shows only its scope. Changes nothing.
   */
  public RunbookPlan plan() {
    return starting(settings).plan(order.ofNewRun());
  }

  /**
   * {@return the same plan, with the means to run it at once} Changes nothing; the caller closes
   * it.
   */
  public PreparedRun prepare() {
    return new PreparedRun(starting(settings), order.ofNewRun());
  }

  /**
   * Plans, and runs that plan if it has the accepted fingerprint. This saves a look at the cluster,
   * compared with {@link #plan()} and {@link #run(RunbookPlan)}.
   *
   * @return the report
   * @throws RefusedException with {@link Code#PLAN_DRIFTED} if the plan has another fingerprint, or
   *     as {@link #run(RunbookPlan)} does. Nothing was changed. If the journal has an unfinished
   *     run, the code is {@link Code#JOURNAL_UNUSABLE}, and the advice is to {@link #resume()} it
   */
  public Report runAccepted(String fingerprint) {
    try (PreparedRun prepared = prepareAccepted(fingerprint)) {
      return prepared.run();
    }
  }

  /**
   * {@return the first half of {@link #runAccepted}, for a program that shows the plan} Its {@link
   * PreparedRun#run()} refuses a plan with another fingerprint. Changes nothing; the caller closes
   * it.
   */
  public PreparedRun prepareAccepted(String fingerprint) {
    requireNonNull(fingerprint, "fingerprint");
    return PortWatch.during(() -> prepareExpecting(fingerprint)).requiring(fingerprint);
  }

  /** The accepted plan has waited for silent members already, and only the gate needs a proof. */
  private PreparedRun prepareExpecting(String acceptedFingerprint) {
    PreparedRun brief = Replanning.runTentatively(this::prepare);
    if (brief.plan().fingerprint().equals(acceptedFingerprint)) {
      return brief;
    }
    brief.close();
    List<Plan> earlier = Expiry.anHourEarlier(brief.plan().plans());
    if (!earlier.isEmpty()) {
      PreparedRun aged = Replanning.run(earlier, this::prepare);
      if (aged.plan().fingerprint().equals(acceptedFingerprint)) {
        return aged;
      }
      aged.close();
    }
    return prepare();
  }

  /**
   * Prints the plan, asks for "yes", carries that plan out, and prints progress and report. Uses
   * {@code System.out}, and reads one line of {@code System.in}.
   *
   * <p>Without a journal, the run gets a new one in {@code
   * ${XDG_STATE_HOME:-~/.local/state}/cluster-recovery/journals}, and prints its path. If your
   * journal has a run already, the plan is that of {@link #planResume()}.
   *
   * @return the report of a run that has succeeded
   * @throws RefusedException with the plan's refusals; or with {@link Code#NOT_CONFIRMED} after any
   *     other answer, and at the end of the input
   * @throws RecoveryException as {@link Report#orThrow()}
   */
  public Report confirmAndRun() {
    return RunbookDialog.confirmAndRun(name, order, settings.copy());
  }

  /**
   * Runs all steps. Returns the report even if a step fails. Only an {@link Error} is thrown: like
   * after a crash, you can continue the run with {@link #resume()}.
   *
   * @return the report; {@link Report#orThrow()} throws the error that ended the run
   * @throws RefusedException if the journal cannot be used or already contains a run
   */
  public Report run() {
    return starting(settings).run(null);
  }

  /**
   * Runs all steps as {@link #run()} does, but makes only the changes of an accepted plan.
   *
   * <ol>
   *   <li>Before the first step, a new plan is made. It must be the same as the accepted plan. The
   *       first step carries out that very preparation.
   *   <li>A step with a plan may leave out changes that earlier steps have made unnecessary. It may
   *       not make any other change. A resumed run follows the same rule for steps that have
   *       changed nothing yet.
   *   <li>A step that depends on earlier results may change only its scope.
   *   <li>An {@linkplain LostMastersRecoveryBuilder#optionalDnsAndBalancer optional step} may
   *       refuse in only one of the two plans. If the accepted plan lacks its changes for that
   *       reason, it is planned in its turn.
   * </ol>
   *
   * @return the report
   * @throws RefusedException with {@link Code#PLAN_DRIFTED} and the differences; or with {@link
   *     Code#PLAN_OF_OTHER_VERSION} if the plans may differ only in their wording; or if the plan
   *     has refusals; or as {@link #run()} does. Nothing was changed, and the journal is as it was
   */
  public Report run(RunbookPlan accepted) {
    return starting(settings).run(requireNonNull(accepted, "accepted"));
  }

  /**
   * Runs as {@link #run(RunbookPlan)} does, but does not make the whole plan again. Use it directly
   * after {@link #plan()}, when your program has compared the fingerprint with one that a person
   * has accepted. Each step still reads the current state, and is held to its planned changes.
   *
   * <p>Do not use it for a plan that was stored or has waited for a person: the run would not
   * notice that a fact, such as the loss, has changed meanwhile. {@link #runAccepted} is faster,
   * and cannot be misused in that way.
   *
   * @return the report
   * @throws RefusedException if the plan has refusals or other steps, or as {@link #run()} does.
   *     Nothing was changed
   */
  public Report runJustPlanned(RunbookPlan plan) {
    return starting(settings).runJustPlanned(requireNonNull(plan, "plan"));
  }

  /**
   * Continues the run in the journal, with the same id. Each step reads the current state first and
   * makes only the changes that are still missing.
   *
   * <p>An approval covers one plan of one outage. A finished run only looks again, and changes
   * nothing, except by optional steps that have failed. The restore refuses if it has succeeded
   * before and would run again, if the masters are not those of the accepted plan, if etcd has had
   * quorum since, or if the old data has taken writes. Any step refuses if the run was abandoned or
   * taken over. Use {@link #resume(RunbookPlan)} in these cases.
   *
   * @return the report of the whole run, with the changes of earlier attempts
   * @throws RefusedException if there is no journal, or it contains no run of this runbook; or with
   *     {@link Code#RUN_ENDED} if the run was rolled back, or has finished and something has
   *     changed since; or with {@link Code#PLAN_DRIFTED} if you have added or removed a step since
   *     the plan was accepted
   */
  public Report resume() {
    return starting(settings).resume();
  }

  /**
   * {@return the plan for {@link #resume(RunbookPlan)}} It is the rest of the run in the journal.
   * If that run has finished, was rolled back, or belongs to another outage, it is the plan of a
   * new run. The plan says which of the two it is. Changes nothing.
   *
   * @throws RefusedException if there is no journal, or it contains no run
   */
  public RunbookPlan planResume() {
    return starting(settings).planResume();
  }

  /**
   * Continues the run in the journal under a newly accepted plan, or begins a new run in the same
   * journal. It is held to the plan as {@link #run(RunbookPlan)} is.
   *
   * @param accepted a plan from {@link #planResume()}
   * @return the report of the whole run
   * @throws RefusedException as {@link #run(RunbookPlan)} and {@link #planResume()} do
   */
  public Report resume(RunbookPlan accepted) {
    return starting(settings).resume(requireNonNull(accepted, "accepted"));
  }

  /**
   * {@return whether a program that works unattended must ask a person before it goes on} That is
   * so if {@link #resume()} would ask for a newly accepted plan, and also while the restore, or any
   * step at all, has not succeeded: the outage may no longer be the one that the person saw.
   *
   * @param rest a plan from {@link #planResume()}
   * @throws RefusedException if the journal cannot be used
   */
  public boolean needsAcceptance(RunbookPlan rest) {
    return starting(settings).needsAcceptance(requireNonNull(rest, "rest"));
  }

  /**
   * {@return what the journal tells about its latest run}
   *
   * @throws RefusedException if the journal cannot be used
   */
  public RunHistory history() {
    return starting(settings).history();
  }

  /**
   * {@return whether the journal contains a run of this runbook} {@link #run()} would refuse then.
   * The run may have ended long ago, so this is no approval: see {@link #history()}.
   *
   * @throws RefusedException if the journal cannot be used
   */
  public boolean isBegun() {
    return starting(settings).isBegun();
  }

  /** {@return whether the journal is in a {@link JournalStore}, and not in a file or nowhere} */
  public boolean hasJournalStore() {
    return settings.journalStore != null;
  }

  /** {@return this run in a thread of its own, started as by {@link #run()}} */
  public Running<Report> start() {
    return started(start -> start.run(null));
  }

  /** {@return this run in a thread of its own, started as by {@link #run(RunbookPlan)}} */
  public Running<Report> start(RunbookPlan accepted) {
    requireNonNull(accepted, "accepted");
    return started(start -> start.run(accepted));
  }

  /** {@return this run in a thread of its own, continued as by {@link #resume()}} */
  public Running<Report> startResuming() {
    return started(RunStart::resume);
  }

  /** {@return this run in a thread of its own, continued as by {@link #resume(RunbookPlan)}} */
  public Running<Report> startResuming(RunbookPlan accepted) {
    requireNonNull(accepted, "accepted");
    return started(start -> start.resume(accepted));
  }

  private Running<Report> started(Function<RunStart, Report> run) {
    List<String> names = RunbookStep.names(order.ofNewRun());
    ProgressCollector progress = new ProgressCollector(names, settings.clock);
    RunbookSettings told = settings.copy();
    told.listener = progress.andThen(settings.listener);
    return Running.start(name, progress, () -> run.apply(starting(told)));
  }

  @Override
  public String toString() {
    return Printable.line(
        "Runbook '%s': %s".formatted(name, String.join(", ", RunbookStep.names(order.ofNewRun()))));
  }

  private RunStart starting(RunbookSettings settings) {
    return new RunStart(name, order, settings);
  }

  /** Collects the steps and settings of a runbook. Not thread-safe. */
  public static final class Builder {
    static {
      SdkSteps.accessBy(book -> book.settings.callersSteps.clear());
    }

    private final String name;
    private final List<RunbookStep<?>> steps = new ArrayList<>();
    private final RunbookSettings settings = new RunbookSettings();
    private Function<List<RunbookStep<?>>, RunOrder> sorting = added -> () -> added;

    private Builder(String name) {
      this.name = requireNonNull(name, "name");
    }

    /**
     * Sets the journal file, which records each change before and after it is made; none by
     * default.
     */
    public Builder journal(Path file) {
      settings.journal = requireNonNull(file, "file");
      settings.journalStore = null;
      return this;
    }

    /** Keeps the journal in a store of your own in place of a file. */
    public Builder journal(JournalStore store) {
      settings.journalStore = requireNonNull(store, "store");
      settings.journal = null;
      return this;
    }

    /**
     * Keeps a copy of the journal on a host, usually the survivor, from the first change on. If the
     * machine that runs the recovery is lost too, {@link JournalCopy} fetches the copy. If copying
     * fails, the run reports it and continues.
     *
     * @param host stays open; the caller closes it
     * @throws IllegalStateException if it was already set
     */
    public Builder journalCopyOn(RemoteHost host) {
      requireNonNull(host, "host");
      settings.journalCopyOn = SetOnce.value("journalCopyOn", settings.journalCopyOn, host);
      return this;
    }

    /** Sets the listener for events; none by default. */
    public Builder listener(EventListener listener) {
      settings.listener = requireNonNull(listener, "listener");
      return this;
    }

    /** Sets the confirmation that is asked before each change; none by default. */
    public Builder confirming(Confirmation confirmation) {
      settings.confirmation = requireNonNull(confirmation, "confirmation");
      return this;
    }

    /**
     * Sets the id of the run, for a caller who needs it before the start; a new one by default.
     * Locks and folders on hosts carry it, so never begin two runs with one id. A resume takes its
     * id from the journal.
     */
    public Builder runId(RunId id) {
      settings.runId = requireNonNull(id, "id");
      return this;
    }

    /** Sets how long the whole run may take, more than zero; 2 hours by default. */
    public Builder deadline(Duration deadline) {
      settings.deadline = Limits.positive("deadline", deadline);
      return this;
    }

    /**
     * Adds hosts to lock before the first change, in addition to the hosts that the steps change:
     * for example hosts that were declared lost but can still be reached. The run removes its locks
     * when it has succeeded or has changed nothing. If it ended halfway and has a journal, it keeps
     * the locks for {@link Runbook#resume()}.
     *
     * @param hosts stay open; the caller closes them
     */
    public Builder lockOn(RemoteHost... hosts) {
      settings.lockOn.addAll(List.of(hosts));
      return this;
    }

    /**
     * Sets the owner's name for the locks on hosts, such as {@code alice@laptop}; by default, the
     * user and the machine of this process.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder owner(String owner) {
      settings.owner = SetOnce.value("owner", settings.owner, owner);
      return this;
    }

    /**
     * Takes over the locks of that owner by force. Use the owner's name from the refusal with
     * {@link Code#HOST_LOCKED}. First make sure that nothing of that run is active any more. The
     * plan and the report show the takeover. Locks of other owners are still refused.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder takeOver(String owner) {
      settings.takeOver =
          SetOnce.value("takeOver", settings.takeOver, requireNonNull(owner, "owner"));
      return this;
    }

    /**
     * Takes over the locks that another run has left on hosts, to roll that run back. Not possible
     * while that run still works, or from another machine: then use {@link #takeOver}. Before its
     * first change, this run marks that journal, so that nobody resumes the other run.
     *
     * @param journal the journal of that run
     * @throws IllegalStateException if it was already set
     */
    public Builder undoing(Path journal) {
      settings.undone =
          SetOnce.value("undoing", settings.undone, requireNonNull(journal, "journal"));
      return this;
    }

    /**
     * Sets the name of the person who decides, such as {@code Alice Example}; by default, the name
     * in {@link #owner}. The plan and the report name this person, the system user and the machine.
     *
     * @throws IllegalArgumentException if it is empty or longer than one line
     * @throws IllegalStateException if it was already set
     */
    public Builder decidedBy(String name) {
      settings.decidedBy = SetOnce.value("decidedBy", settings.decidedBy, Person.name(name));
      return this;
    }

    /** Sets the clock; the system's clock by default. */
    public Builder clock(Clock clock) {
      settings.clock = requireNonNull(clock, "clock");
      return this;
    }

    /**
     * Adds a step. Each of the five operations can be added in this way, also behind a restore. The
     * plan shows its settings, and the fingerprint covers them. A check that needs the restored
     * cluster waits for the step's turn.
     */
    public <R> StepRef<R> step(String name, RecoveryStep<R> step) {
      requireNonNull(step, "step");
      return add(new RunbookStep<>(new StepRef<>(name), null, results -> step));
    }

    /**
     * Adds a step as {@link #step(String, RecoveryStep)} does, under the name of its operation.
     *
     * @throws IllegalStateException if the runbook has a step of that name
     */
    public Builder then(RecoveryStep<?> step) {
      step(requireNonNull(step, "step").operation(), step);
      return this;
    }

    /**
     * Adds a step that depends on earlier results. The plan cannot look into that code, so it warns
     * that an approval does not cover the step, unless you declare its {@link #inputs}.
     */
    public <R> StepRef<R> step(String name, Function<Results, RecoveryStep<R>> step) {
      requireNonNull(step, "step");
      return add(new RunbookStep<>(new StepRef<>(name), Set.of(), step));
    }

    /**
     * Adds a step that depends on earlier results and may change nothing outside its scope.
     *
     * @param scope the allowed targets of changes: values of {@link Change#on()}
     */
    public <R> StepRef<R> step(
        String name, Set<String> scope, Function<Results, RecoveryStep<R>> step) {
      requireNonNull(step, "step");
      return add(new RunbookStep<>(new StepRef<>(name), Set.copyOf(scope), step));
    }

    /**
     * Says what a step that depends on earlier results will do. The plan shows these words in place
     * of the step's changes. They do not limit the step. The fingerprint covers them only if the
     * step has {@link #inputs}.
     *
     * @param step the name of a step that was added
     * @param intent the words after "will", such as {@code delete the node master-1}
     * @throws IllegalArgumentException if there is no such step
     */
    public Builder describe(String step, String intent) {
      requireStep(step);
      settings.intents.put(step, requireNonNull(intent, "intent"));
      return this;
    }

    /**
     * Declares the values that a step's code depends on, besides earlier results. The plan shows
     * them, and its fingerprint covers them and the step's {@linkplain #describe description}. A
     * resume with other values needs a new approval.
     *
     * <pre>{@code
     * steps.step("tell", results -> notice(channel, results.get(restored)));
     * steps.describe("tell", "announce the restore").inputs("tell", "channel " + channel);
     * }</pre>
     *
     * @param step the name of a step that was added
     * @param values in words that are the same in each process, and without secrets; none if the
     *     step depends on earlier results alone
     * @throws IllegalArgumentException if there is no such step
     * @throws IllegalStateException if the step's inputs were already declared
     */
    public Builder inputs(String step, String... values) {
      requireStep(step);
      if (settings.inputs.putIfAbsent(step, List.of(values)) != null) {
        throw new IllegalStateException("the inputs of step '" + step + "' were already declared");
      }
      return this;
    }

    private void requireStep(String step) {
      if (!has(step)) {
        throw new IllegalArgumentException("the runbook has no step '" + step + "'");
      }
    }

    /**
     * Lets the steps run in another order than they were added in.
     *
     * @param intents those of the steps that the order adds
     */
    void sortBy(Function<List<RunbookStep<?>>, RunOrder> sorting, Map<String, String> intents) {
      this.sorting = sorting;
      intents.forEach(settings.intents::putIfAbsent);
    }

    void tellStandingBy(Supplier<String> look) {
      settings.standing = look;
    }

    /** Lets these steps be planned while the first one waits for silent hosts. */
    void planMeanwhile(String... names) {
      settings.independent.addAll(List.of(names));
    }

    List<String> stepNames() {
      return RunbookStep.names(steps);
    }

    boolean has(String step) {
      return steps.stream().anyMatch(each -> each.ref().name().equals(step));
    }

    /** Adds a step whose result no other step needs. */
    <R> void step(
        String name,
        Set<String> scope,
        OnFailure onFailure,
        Function<Results, RecoveryStep<R>> step) {
      add(new RunbookStep<>(new StepRef<>(name), Set.copyOf(scope), step, onFailure));
    }

    /**
     * {@return the runbook}
     *
     * @throws IllegalStateException if it has no steps, or if a copy of the journal is wanted
     *     without a journal
     */
    public Runbook build() {
      if (steps.isEmpty()) {
        throw new IllegalStateException("runbook '" + name + "' has no steps: add one with step()");
      }
      if (settings.journalCopyOn != null && settings.journalName() == null) {
        throw new IllegalStateException("journalCopyOn needs a journal: set journal(file)");
      }
      return new Runbook(this);
    }

    <R> StepRef<R> add(RunbookStep<R> step) {
      if (has(step.ref().name())) {
        throw new IllegalStateException(
            "the runbook already has a step '" + step.ref().name() + "'");
      }
      steps.add(step);
      settings.callersSteps.add(step.ref().name());
      return step.ref();
    }

    @Override
    public String toString() {
      return "Runbook '%s' of %s steps, not built yet"
          .formatted(Printable.line(name), steps.size());
    }
  }
}
