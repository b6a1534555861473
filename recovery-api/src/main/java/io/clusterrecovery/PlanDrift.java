package io.clusterrecovery;

import io.clusterrecovery.internal.plan.PostponedPlan;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Input;
import io.clusterrecovery.internal.stored.PlanVersion;
import java.util.ArrayList;
import java.util.List;

/** The difference between the plan that was accepted and the plan of the world as it is now. */
final class PlanDrift {
  private PlanDrift() {}

  static void require(Plan accepted, Plan now) {
    PlanOrRefusal.requireUninterrupted(accepted.refusals());
    PlanOrRefusal.requireUninterrupted(now.refusals());
    if (!accepted.fingerprint().equals(now.fingerprint())
        && !FinishedWork.explains(accepted, now)) {
      requireSameOperation(accepted, now);
      List<Refusal> refusals = new ArrayList<>();
      refusals.add(refusal(accepted, between(accepted, now)));
      refusals.addAll(now.refusals());
      throw new RefusedException(refusals);
    }
  }

  /**
   * Another operation's plan differs in everything, and a list of the differences would hide the
   * slip.
   */
  private static void requireSameOperation(Plan accepted, Plan now) {
    // A step around another one extends that one's name, and another version may use other names.
    if (accepted.operation().startsWith(now.operation())
        || now.operation().startsWith(accepted.operation())
        || PlanVersion.isOther(accepted)) {
      return;
    }
    List<Refusal> refusals = new ArrayList<>();
    refusals.add(
        new Refusal(
            Code.PLAN_DRIFTED,
            "This plan is for '%s', not for '%s'.".formatted(accepted.operation(), now.operation()),
            "Give this operation its own plan."));
    if (now.target().equals(PlanOrRefusal.UNREAD_TARGET)) {
      refusals.addAll(now.refusals());
    }
    throw new RefusedException(refusals);
  }

  /** {@return the new plan, with the accepted one for each step whose difference is no drift} */
  static RunbookPlan align(RunbookPlan accepted, RunbookPlan planned) {
    boolean knowsNoInputs =
        accepted.isOfOtherVersion()
            && accepted.plans().stream().noneMatch(plan -> plan.has(Input.class));
    RunbookPlan now = knowsNoInputs ? StepInputs.strip(planned) : planned;
    if (!accepted.names().equals(now.names()) || accepted.hasOtherInputs(now)) {
      return now;
    }
    List<RunbookPlan.Ahead> steps = new ArrayList<>(now.steps());
    for (int i = 0; i < steps.size(); i++) {
      Plan was = accepted.steps().get(i).plan();
      Plan is = steps.get(i).plan();
      if (was != null
          && is != null
          && (PostponedPlan.explains(was, is) || FinishedWork.explains(was, is))) {
        steps.set(i, accepted.steps().get(i));
      }
    }
    return new RunbookPlan(now.runbook(), steps);
  }

  private static Refusal refusal(Plan accepted, String differences) {
    if (PlanVersion.isOther(accepted)) {
      return PlanVersion.refusal(differences);
    }
    String found = "Something has changed since the plan was made: " + differences + ".";
    String next = "Read the new plan. Accept the new plan if it is correct.";
    return new Refusal(Code.PLAN_DRIFTED, found, next);
  }

  static String between(Plan accepted, Plan now) {
    List<String> words = new ArrayList<>();
    if (!accepted.operation().equals(now.operation()) || !accepted.target().equals(now.target())) {
      words.add("the plan was for " + accepted.operation() + ", " + accepted.target());
      words.add("the plan is now for " + now.operation() + ", " + now.target());
    }
    List<Refusal> refusals = onlyIn(now.refusals(), accepted.refusals());
    refusals.forEach(r -> words.add("now refused: " + r.toString().replaceFirst("\\.$", "")));
    words.addAll(differences(accepted.facts(), now.facts()));
    // A plan that refuses drops all its changes, and their list would hide the cause.
    if (refusals.isEmpty()) {
      onlyIn(accepted.changes(), now.changes())
          .forEach(c -> words.add("change no longer planned: " + c));
    }
    onlyIn(now.changes(), accepted.changes()).forEach(c -> words.add("new change: " + c));
    onlyIn(accepted.refusals(), now.refusals()).forEach(r -> words.add("no longer refused: " + r));
    onlyIn(accepted.forced(), now.forced()).forEach(f -> words.add("no longer forced: " + f));
    onlyIn(now.forced(), accepted.forced()).forEach(f -> words.add("now forced: " + f));
    return joined(words);
  }

  static String between(List<Fact> accepted, List<Fact> now) {
    return joined(differences(accepted, now));
  }

  private static List<String> differences(List<Fact> accepted, List<Fact> now) {
    List<String> words = new ArrayList<>();
    onlyIn(accepted, now).forEach(f -> words.add("before: " + f));
    onlyIn(now, accepted).forEach(f -> words.add("now: " + f));
    return words;
  }

  private static String joined(List<String> words) {
    return words.isEmpty() ? "the order of the entries" : String.join("; ", words);
  }

  private static <T> List<T> onlyIn(List<T> these, List<T> those) {
    return these.stream().filter(t -> !those.contains(t)).toList();
  }
}
