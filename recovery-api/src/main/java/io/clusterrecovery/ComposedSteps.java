package io.clusterrecovery;

import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Caution;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Input;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets the steps of a runbook that a caller has composed plan under a {@link Composition}, and
 * notes the inputs of the caller's steps in their plans.
 */
record ComposedSteps(RunbookSettings settings) {
  /** A key in journals. */
  private static final String RESTORED_AT = "restored-at";

  /** {@return these steps; unchanged if all of them are the SDK's own} */
  List<RunbookStep<?>> of(List<RunbookStep<?>> steps) {
    return settings.callersSteps.isEmpty()
        ? steps
        : steps.stream().<RunbookStep<?>>map(this::compose).toList();
  }

  /**
   * {@return why these steps may not continue under that plan} A step that the plan lacks would be
   * held to nothing, and one that is gone would leave its work undone. The SDK's own steps differ
   * between releases, and the first plan covers them.
   */
  Optional<Refusal> findOtherSteps(RunbookPlan accepted, List<String> steps) {
    boolean comparable = !accepted.isOfOtherVersion() || settings.callersSteps.containsAll(steps);
    List<String> differences =
        Stream.concat(
                steps.stream()
                    .filter(step ->
                        settings.callersSteps.contains(step) && !accepted.names().contains(step))
                    .map("'%s' is new"::formatted),
                accepted.names().stream()
                    .filter(step -> !steps.contains(step) && !step.equals(Resumption.READING))
                    .filter(step ->
                        (comparable && !settings.callersSteps.isEmpty())
                            || !StepInputs.of(accepted.plans(), step).isEmpty())
                    .map("'%s' is gone"::formatted))
            .toList();
    return differences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.PLAN_DRIFTED,
                "The runbook has other steps than the accepted plan: %s."
                    .formatted(String.join("; ", differences)),
                ResumeRules.NEXT));
  }

  private <R> RunbookStep<R> compose(RunbookStep<R> step) {
    return step.builtBy(results -> {
      RecoveryStep<R> built = step.build().apply(results);
      return new ForwardingStep<>(built, run -> prepare(step, built, results, run));
    });
  }

  private <R> Prepared<R> prepare(
      RunbookStep<R> step, RecoveryStep<R> built, Results results, RunContext run) {
    String name = step.ref().name();
    Composition composition = new Composition(earlier(results.plannedBefore(), run));
    Prepared<R> own = built.prepare(run.composing(composition));
    List<Input> inputs = new ArrayList<>();
    if (step.scope() == null && settings.callersSteps.contains(name)) {
      composition.settings().forEach(setting -> inputs.add(new Input(name, setting, false)));
    }
    inputs.addAll(settings.inputsOf(name));
    Plan plan = Plans.adding(own.plan(), inputs);
    if (!plan.refusals().isEmpty()) {
      return new Prepared<>(withCaution(plan, name, results.plannedBefore()), own.act());
    }
    if (!ResumeRules.isRestore(name, plan)) {
      return new Prepared<>(plan, own.act());
    }
    return new Prepared<>(plan, acting -> restore(own, composition, acting));
  }

  /** The refusals may be about a state that an earlier lambda is going to change. */
  private Plan withCaution(Plan refused, String step, List<RunbookPlan.Ahead> earlier) {
    Plan.Builder plan = refused.toBuilder();
    earlier.stream()
        .filter(ahead -> ahead.plan() == null && settings.callersSteps.contains(ahead.step()))
        .findFirst()
        .ifPresent(unseen ->
            plan.add(
                new Caution(
                    "'%1$s' was checked against the cluster as it is now, because the plan cannot see what '%2$s' will change. If '%2$s' cures a refusal, as a restore does, add it as a plain step."
                        .formatted(step, unseen.step()))));
    return plan.build();
  }

  /**
   * An API server that was not stopped can take a request before the restore is verified, so the
   * start counts. For a restore that an earlier attempt has finished, its verification does.
   */
  private static <R> R restore(Prepared<R> restore, Composition composition, RunContext run) {
    Instant start = run.clock().now();
    R result = restore.act().apply(run);
    Instant since = composition.verifiedAt().filter(start::isAfter).orElse(start);
    run.settings().memory().once(RESTORED_AT, since::toString);
    return result;
  }

  private static Composition.Earlier earlier(List<RunbookPlan.Ahead> steps, RunContext run) {
    List<Plan> restores =
        steps.stream()
            .flatMap(ahead ->
                Stream.ofNullable(ahead.plan())
                    .filter(plan -> ResumeRules.isRestore(ahead.step(), plan)))
            .toList();
    return new Composition.Earlier(
        steps.stream()
            .flatMap(ahead -> Stream.ofNullable(ahead.plan()))
            .flatMap(plan -> plan.changes().stream())
            .toList(),
        restores.stream().anyMatch(plan -> !plan.satisfied()),
        !restores.isEmpty() || steps.stream().anyMatch(ahead -> ahead.plan() == null),
        run.settings().memory().get(RESTORED_AT).map(Instant::parse));
  }
}
