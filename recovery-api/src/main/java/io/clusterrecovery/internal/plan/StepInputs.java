package io.clusterrecovery.internal.plan;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.RunbookPlan.Ahead;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Input;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Uncovered;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.stored.StoredNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what an approval covers of a caller's step besides its plan: the settings of an
 * operation, and the inputs that the caller has declared.
 *
 * <p>For a step without a plan, they are entries of the first plan.
 */
public final class StepInputs {
  private StepInputs() {}

  /**
   * {@return the steps, with the inputs of the caller's steps without a plan, or with warnings}
   *
   * @param ofCaller the declared inputs of each step that a caller has added
   */
  public static List<Ahead> noted(
      List<Ahead> steps, Map<String, List<Input>> ofCaller, Map<String, String> intents) {
    List<PlanEntry> entries = new ArrayList<>();
    for (Ahead ahead : steps) {
      List<Input> inputs = ofCaller.get(ahead.step());
      if (ahead.plan() == null && inputs != null) {
        entries.addAll(inputs.isEmpty() ? List.of(uncovered(ahead)) : inputs);
      }
    }
    List<Ahead> noted = new ArrayList<>(steps);
    for (int i = 0; i < steps.size(); i++) {
      Ahead ahead = steps.get(i);
      Plan plan = ahead.plan();
      if (plan != null) {
        noted.set(i, new Ahead(ahead.step(), Plans.adding(plan, entries), ahead.scope()));
        return noted;
      }
    }
    if (entries.stream().anyMatch(Input.class::isInstance)) {
      Ahead first = steps.get(0);
      Plan holder = PostponedPlan.standIn(first.step(), intents.get(first.step()));
      noted.set(0, new Ahead(first.step(), Plans.adding(holder, entries), first.scope()));
    }
    return noted;
  }

  /** {@return the inputs of that step; none for the SDK's own steps, and in older plans} */
  public static List<String> of(List<Plan> plans, String step) {
    return entriesOf(plans, step).map(Input::approved).toList();
  }

  private static Stream<Input> entriesOf(List<Plan> plans, String step) {
    return Plans.all(plans, Input.class).filter(input -> input.step().equals(step));
  }

  /** {@return the inputs that a screen lists below the step} */
  public static List<String> shown(RunbookPlan plan, String step) {
    return entriesOf(plan.plans(), step)
        .filter(one -> !one.description())
        .map(Input::value)
        .toList();
  }

  /** {@return the steps that the approval does not cover} */
  public static List<Uncovered> uncovered(RunbookPlan plan) {
    return plan.plans().isEmpty()
        ? plan.steps().stream().map(StepInputs::uncovered).toList()
        : Plans.all(plan.plans(), Uncovered.class).toList();
  }

  private static Uncovered uncovered(Ahead ahead) {
    String free =
        ahead.scope().isEmpty()
            ? "may change anything"
            : "may make any change on " + String.join(", ", ahead.scope());
    return new Uncovered(
        ahead.step(),
        "Its code builds it during the run, and it %s. Add it as a plain step, or declare what it depends on with inputs(…)."
            .formatted(free));
  }

  /** {@return a warning for each of them} */
  public static List<String> warnings(RunbookPlan plan) {
    return uncovered(plan).stream().map(StoredNotes::textOf).toList();
  }

  /** {@return how a step's inputs differ; empty if they are the same} */
  public static Optional<String> difference(List<String> was, List<String> is) {
    if (was.equals(is)) {
      return Optional.empty();
    }
    List<String> words =
        Stream.concat(
                was.stream().filter(one -> !is.contains(one)).map("before: "::concat),
                is.stream().filter(one -> !was.contains(one)).map("now: "::concat))
            .toList();
    return Optional.of(words.isEmpty() ? "the order of its settings" : String.join("; ", words));
  }

  /**
   * {@return why a step may not take its turn with this plan} A step that was planned in full is
   * held to its changes too, so it passes if it has none left, or declares nothing any more.
   */
  public static Optional<Refusal> refusal(
      RunbookPlan accepted, String step, Plan now, String next) {
    List<String> was = of(accepted.plans(), step);
    List<String> is = of(List.of(now), step);
    boolean wasPlanned = accepted.of(step).filter(plan -> !PostponedPlan.isOne(plan)).isPresent();
    if (was.isEmpty()
        || !now.refusals().isEmpty()
        || (wasPlanned && (now.satisfied() || is.isEmpty()))) {
      return Optional.empty();
    }
    return difference(was, is)
        .map(words ->
            new Refusal(
                Code.PLAN_DRIFTED,
                "Step '%s' has other settings than in the accepted plan: %s."
                    .formatted(step, words),
                next));
  }

  /** {@return whether a step that has no plan now has other inputs than were accepted} */
  public static boolean differWithoutPlan(RunbookPlan accepted, RunbookPlan now) {
    return now.names().stream()
        .filter(step -> now.of(step).isEmpty() && !of(accepted.plans(), step).isEmpty())
        .anyMatch(step -> !of(accepted.plans(), step).equals(of(now.plans(), step)));
  }

  /** {@return the plan as a release without inputs would have made it} */
  public static RunbookPlan strip(RunbookPlan whole) {
    return new RunbookPlan(whole.runbook(), whole.steps().stream().map(StepInputs::strip).toList());
  }

  private static Ahead strip(Ahead ahead) {
    Plan plan = ahead.plan();
    return plan == null
        ? ahead
        : new Ahead(ahead.step(), Plans.without(plan, Input.class), ahead.scope());
  }
}
