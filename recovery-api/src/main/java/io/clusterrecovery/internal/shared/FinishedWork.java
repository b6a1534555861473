package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Change;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.json.Json;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells progress from drift. A planner notes how its plan looks once the work is done. If somebody
 * else then does a part of that work, the accepted plan still covers the rest. A plan without the
 * note, such as a restore's, must stay exactly as it is.
 *
 * @param changes the ids of the changes that others may make
 * @param going the facts that end with those changes
 * @param coming the facts that those changes bring
 */
public record FinishedWork(List<String> changes, List<Fact> going, List<Fact> coming) {
  /** {@return the plan, whose changes others may make} Its facts do not depend on them. */
  public static Plan allow(Plan plan) {
    return allow(plan, plan.facts());
  }

  /**
   * {@return the plan, whose changes others may make}
   *
   * @param whenDone all its facts, warnings and tasks after the changes
   */
  public static Plan allow(Plan plan, List<Fact> whenDone) {
    if (plan.changes().isEmpty()) {
      return plan;
    }
    FinishedWork work =
        new FinishedWork(
            plan.changes().stream().map(Change::id).toList(),
            without(plan.facts(), whenDone),
            without(whenDone, plan.facts()));
    return Plan.of(plan.operation(), plan.target())
        .addAll(plan)
        .note(PlanNotes.WHEN_FINISHED.of(Json.write(work)))
        .build();
  }

  /** {@return whether the new plan differs from the accepted one only by finished work} */
  public static boolean explains(Plan accepted, Plan now) {
    List<FinishedWork> noted =
        PlanNotes.WHEN_FINISHED.in(accepted).stream()
            .map(json -> Json.read(json, FinishedWork.class))
            .toList();
    FinishedWork all =
        new FinishedWork(
            join(noted, FinishedWork::changes),
            join(noted, FinishedWork::going),
            join(noted, FinishedWork::coming));
    return !noted.isEmpty()
        && accepted.operation().equals(now.operation())
        && accepted.target().equals(now.target())
        && accepted.forced().equals(now.forced())
        && accepted.refusals().isEmpty()
        && now.refusals().isEmpty()
        && all.explainsChanges(accepted.changes(), now.changes())
        && all.explainsFacts(accepted, now);
  }

  private boolean explainsChanges(List<Change> accepted, List<Change> now) {
    return accepted.stream()
        .filter(change -> now.contains(change) || !changes.contains(change.id()))
        .toList()
        .equals(now);
  }

  /** A fact that has a goal must have reached it: a deleted record is not a corrected one. */
  private boolean explainsFacts(Plan accepted, Plan now) {
    List<Fact> gone = without(accepted.facts(), now.facts());
    return going.containsAll(gone)
        && coming.containsAll(without(now.facts(), accepted.facts()))
        && gone.stream()
            .filter(fact -> !isAdvice(fact, accepted))
            .allMatch(fact -> !hasName(coming, fact) || hasName(now.facts(), fact));
  }

  /** {@return whether a fact is a warning or a task} */
  public static boolean isAdvice(Fact fact, Plan plan) {
    return plan.warnings().contains(fact.value()) || plan.remaining().contains(fact.value());
  }

  private static boolean hasName(List<Fact> facts, Fact of) {
    return facts.stream().anyMatch(fact -> fact.name().equals(of.name()));
  }

  private static List<Fact> without(List<Fact> these, List<Fact> those) {
    Set<Fact> others = Set.copyOf(those);
    return these.stream().filter(fact -> !others.contains(fact)).toList();
  }

  private static <T> List<T> join(List<FinishedWork> all, Function<FinishedWork, List<T>> part) {
    return all.stream().map(part).flatMap(List::stream).toList();
  }
}
