package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Change;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * @param summaries the changes and warnings whose words depend on how much is left
 */
public record FinishedWork(
    List<String> changes, List<Fact> going, List<Fact> coming, List<Summary> summaries)
    implements PlanEntry {
  /**
   * One change or warning about several things. It covers the same entry about fewer of them.
   *
   * @param kind what stays the same when the words change
   * @param text a warning, or a change as it prints
   */
  public record Summary(String kind, String text, List<String> items) {
    private boolean covers(Summary rest) {
      return kind.equals(rest.kind) && items.containsAll(rest.items);
    }
  }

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
    return allow(plan, whenDone, List.of());
  }

  /** As {@link #allow(Plan, List)}, for a plan with entries that shrink as the work goes on. */
  public static Plan allow(Plan plan, List<Fact> whenDone, List<Summary> summaries) {
    return new FinishedWork(
            ids(plan.changes()),
            without(plan.facts(), whenDone),
            without(whenDone, plan.facts()),
            summaries)
        .noteIn(plan);
  }

  /**
   * {@return the plan of a step whose own changes only serve an inner step} They may end with the
   * inner work; the inner plan says whether others may do that.
   *
   * @param going the facts that the plan has only for its own changes
   */
  public static Plan allowAround(Plan plan, Plan inner, List<Fact> going) {
    return new FinishedWork(
            ids(without(plan.changes(), inner.changes())), going, List.of(), List.of())
        .noteIn(plan);
  }

  private Plan noteIn(Plan plan) {
    return changes.isEmpty() ? plan : plan.toBuilder().add(this).build();
  }

  private static FinishedWork notedIn(Plan plan) {
    List<FinishedWork> noted = plan.all(FinishedWork.class);
    return new FinishedWork(
        join(noted, FinishedWork::changes),
        join(noted, FinishedWork::going),
        join(noted, FinishedWork::coming),
        join(noted, FinishedWork::summaries));
  }

  /** {@return whether the new plan differs from the accepted one only by finished work} */
  public static boolean explains(Plan accepted, Plan now) {
    FinishedWork all = notedIn(accepted);
    Map<String, String> shrunk = all.findCovering(notedIn(now).summaries());
    return !all.changes().isEmpty()
        && accepted.operation().equals(now.operation())
        && accepted.target().equals(now.target())
        && accepted.forced().equals(now.forced())
        && accepted.refusals().isEmpty()
        && now.refusals().isEmpty()
        && all.explainsChanges(
            accepted.changes(),
            asAccepted(now.changes(), accepted.changes(), Change::toString, shrunk))
        && all.explainsFacts(
            accepted, asAccepted(now.facts(), accepted.facts(), Fact::value, shrunk));
  }

  /** {@return the text of the accepted summary, by the text of each new one that it covers} */
  private Map<String, String> findCovering(List<Summary> now) {
    Map<String, String> covering = new HashMap<>();
    for (Summary rest : now) {
      summaries.stream()
          .filter(whole -> whole.covers(rest))
          .findFirst()
          .ifPresent(whole -> covering.put(rest.text(), whole.text()));
    }
    return covering;
  }

  /** {@return the new entries, with the accepted one in place of each that has only shrunk} */
  private static <T> List<T> asAccepted(
      List<T> now, List<T> accepted, Function<T, String> text, Map<String, String> shrunk) {
    Map<String, T> byText = new HashMap<>();
    accepted.forEach(entry -> byText.put(text.apply(entry), entry));
    return now.stream()
        .map(entry ->
            Optional.ofNullable(shrunk.get(text.apply(entry))).map(byText::get).orElse(entry))
        .toList();
  }

  private boolean explainsChanges(List<Change> accepted, List<Change> now) {
    return accepted.stream()
        .filter(change -> now.contains(change) || !changes.contains(change.id()))
        .toList()
        .equals(now);
  }

  /** A fact that has a goal must have reached it: a deleted record is not a corrected one. */
  private boolean explainsFacts(Plan accepted, List<Fact> now) {
    List<Fact> gone = without(accepted.facts(), now);
    return going.containsAll(gone)
        && coming.containsAll(without(now, accepted.facts()))
        && gone.stream()
            .filter(fact -> !isAdvice(fact, accepted))
            .allMatch(fact -> !hasName(coming, fact) || hasName(now, fact));
  }

  /** {@return whether a fact is a warning or a task} */
  public static boolean isAdvice(Fact fact, Plan plan) {
    return plan.warnings().contains(fact.value()) || plan.remaining().contains(fact.value());
  }

  private static boolean hasName(List<Fact> facts, Fact of) {
    return facts.stream().anyMatch(fact -> fact.name().equals(of.name()));
  }

  private static List<String> ids(List<Change> changes) {
    return changes.stream().map(Change::id).toList();
  }

  private static <T> List<T> without(List<T> these, List<T> those) {
    Set<T> others = Set.copyOf(those);
    return these.stream().filter(entry -> !others.contains(entry)).toList();
  }

  private static <T> List<T> join(List<FinishedWork> all, Function<FinishedWork, List<T>> part) {
    return all.stream().map(part).flatMap(List::stream).toList();
  }
}
