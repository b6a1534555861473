package io.clusterrecovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.internal.plan.PlanMaker;
import io.clusterrecovery.internal.plan.PostponedPlan;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step as a runbook holds it.
 *
 * @param scope null for a step that is built already, empty for one without a declared scope
 * @param continues the name of an earlier step that has begun this step's work, or null
 * @param needs the names of the steps that this one needs; null for all earlier ones
 * @param submission null unless the step hands a change in early
 */
record RunbookStep<R>(
    StepRef<R> ref,
    @Nullable Set<String> scope,
    Function<Results, RecoveryStep<R>> build,
    OnFailure onFailure,
    @Nullable String continues,
    @Nullable Set<String> needs,
    @Nullable Submission submission) {

  RunbookStep(
      StepRef<R> ref, @Nullable Set<String> scope, Function<Results, RecoveryStep<R>> build) {
    this(ref, scope, build, OnFailure.STOP);
  }

  RunbookStep(
      StepRef<R> ref,
      @Nullable Set<String> scope,
      Function<Results, RecoveryStep<R>> build,
      OnFailure onFailure) {
    this(ref, scope, build, onFailure, null, null, null);
  }

  static List<String> names(List<RunbookStep<?>> steps) {
    return steps.stream().map(step -> step.ref().name()).toList();
  }

  boolean hasNeedOf(String step) {
    return needs == null || needs.contains(step);
  }

  RunbookStep<R> needing(@Nullable Set<String> steps) {
    return new RunbookStep<>(ref, scope, build, onFailure, continues, steps, submission);
  }

  RunbookStep<R> builtBy(Function<Results, RecoveryStep<R>> instead) {
    return new RunbookStep<>(ref, scope, instead, onFailure, continues, needs, submission);
  }

  RunbookStep<R> submitting(Submission early) {
    return new RunbookStep<>(ref, scope, build, onFailure, continues, needs, early);
  }

  /** {@return this step with the stored values of that one, and without its planned changes} */
  RunbookStep<R> continuing(String earlier) {
    return new RunbookStep<>(ref, scope, build, onFailure, earlier, needs, submission);
  }

  /**
   * Looks on another thread, and returns a step for {@link #planAhead} that waits for the result.
   * The hosts' locks are read only then, so that they always appear in the same step's plan.
   */
  RunbookStep<R> startPlanning(RunContext run) {
    if (scope != null) {
      return this;
    }
    RecoveryStep<R> step = build.apply(new Results());
    CompletableFuture<Prepared<R>> look =
        Concurrently.start(
            () -> run.forStep(ref.name()).releasing(own -> PlanOrRefusal.of(step, own)));
    return new RunbookStep<>(
        ref,
        null,
        results -> new ForwardingStep<>(step, any -> Concurrently.join(look)),
        onFailure,
        continues,
        needs,
        submission);
  }

  /** Plans the step for a person, who will read the plan. */
  RunbookPlan.Ahead planAhead(
      RunContext run, String person, String intent, List<RunbookPlan.Ahead> earlier) {
    if (scope != null) {
      return new RunbookPlan.Ahead(ref.name(), null, List.copyOf(scope));
    }
    Plan own = run.forStep(ref.name()).plan(build.apply(new Results(earlier)));
    Plan plan =
        onFailure == OnFailure.LEAVE_TASK
            ? PostponedPlan.of(ref.name(), intent, own, code -> onFailure.with(code) != onFailure)
            : own;
    Plan rest = rest(plan, earlier);
    Plan shown = submission == null ? rest : submission.markIfIdle(rest);
    return new RunbookPlan.Ahead(ref.name(), PlanMaker.named(shown, person), List.of());
  }

  private Plan rest(Plan plan, List<RunbookPlan.Ahead> earlier) {
    List<Change> made =
        earlier.stream()
            .filter(ahead -> ahead.step().equals(continues))
            .flatMap(ahead -> Stream.ofNullable(ahead.plan()))
            .flatMap(begun -> begun.changes().stream())
            .toList();
    return Plans.withChanges(
        plan, plan.changes().stream().filter(change -> !isAmong(change, made)).toList());
  }

  /** A further submission can change the same record again, to another value. */
  private boolean isAmong(Change change, List<Change> made) {
    return submission == null
        ? made.stream().anyMatch(one -> one.id().equals(change.id()))
        : made.contains(change);
  }

  /** {@return the hosts that a step which is built already changes} */
  List<RemoteHost> hosts() {
    return scope == null ? build.apply(new Results()).hosts() : List.of();
  }

  /** Runs the step; the result goes to the results. */
  Outcome run(RunContext run, Results results) {
    return run.releasing(own -> perform(own.prepareAgain(() -> built(results)), own, results));
  }

  /** Runs it as a part of another step. The accepted plan has only that outer step. */
  void runAsPart(RunContext run, Results results) {
    run.releasing(own -> carryOut(own.prepare(built(results)), own, results));
  }

  Outcome perform(Prepared<R> prepared, RunContext run, Results results) {
    run.permissions().requireAccepted(prepared.plan());
    return carryOut(prepared, run, results);
  }

  private Outcome carryOut(Prepared<R> prepared, RunContext run, Results results) {
    requireWithinScope(prepared.plan());
    R result = run.perform(prepared);
    if (result != null) {
      results.put(ref, result);
    }
    // A step may find work only after its wait.
    return prepared.plan().satisfied() && run.changed().isEmpty()
        ? Outcome.UNCHANGED
        : Outcome.DONE;
  }

  private RecoveryStep<R> built(Results results) {
    try {
      return build.apply(results);
    } catch (RecoveryException e) {
      throw e;
    } catch (RuntimeException e) {
      String found = "Step '%s' could not be created: %s.".formatted(ref.name(), FailureText.of(e));
      throw refused(Code.STEP_REFUSED, found, "Correct the step, then resume the run.", e);
    }
  }

  private void requireWithinScope(Plan plan) {
    if (scope == null || scope.isEmpty()) {
      return;
    }
    List<Change> beyond = plan.changes().stream().filter(c -> !scope.contains(c.on())).toList();
    if (!beyond.isEmpty()) {
      String found =
          "Step '%s' would make these changes: %s. They are outside its scope %s."
              .formatted(ref.name(), FailureLines.listed(beyond), scope);
      String next = "If the step may make these changes, add their targets to its scope.";
      throw refused(Code.OUT_OF_SCOPE, found, next);
    }
  }
}
