package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Change;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Skipped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the entries of plans, and makes copies that differ in one part and keep all others. */
public final class Plans {

  /** The name of the step that ends a hold. Journals have it. */
  public static final String RELEASE = "release the controllers";

  /** Begins the id of that step's change which lets other hosts reach the API. */
  public static final String OPEN_API = "open-api@";

  /** Begins the id of a change of a DNS record. The record's name is one of the further parts. */
  public static final String RECORD = "dns/";

  /** The start of the id of a change to a load balancer's targets. */
  public static final String TARGETS = "targets/";

  private Plans() {}

  /** {@return whether the step is left out, so that its success proves nothing} */
  public static boolean isSkipped(Plan plan) {
    return plan.satisfied() && plan.has(Skipped.class);
  }

  /** {@return the entries of one kind in all these plans} */
  public static <T extends PlanEntry> Stream<T> all(List<Plan> plans, Class<T> kind) {
    return plans.stream().flatMap(plan -> plan.all(kind).stream());
  }

  /** {@return the first value for each key among those entries} */
  public static <T extends PlanEntry, V> Map<String, V> byKey(
      List<Plan> plans, Class<T> kind, Function<T, String> key, Function<T, V> value) {
    return all(plans, kind)
        .collect(Collectors.toMap(key, value, (first, later) -> first, LinkedHashMap::new));
  }

  public static Plan withFacts(Plan plan, List<Fact> facts) {
    return copy(plan, facts, plan.changes(), plan.refusals(), plan.entries());
  }

  public static Plan withChanges(Plan plan, List<Change> changes) {
    return copy(plan, plan.facts(), changes, plan.refusals(), plan.entries());
  }

  public static Plan withRefusals(Plan plan, List<Refusal> refusals) {
    return copy(plan, plan.facts(), plan.changes(), refusals, plan.entries());
  }

  public static Plan withEntries(Plan plan, List<? extends Plan.Entry> entries) {
    return copy(plan, plan.facts(), plan.changes(), plan.refusals(), List.copyOf(entries));
  }

  /** {@return the plan with these entries behind its own} */
  public static Plan adding(Plan plan, List<? extends Plan.Entry> more) {
    return withEntries(
        plan, Stream.<Plan.Entry>concat(plan.entries().stream(), more.stream()).toList());
  }

  public static Plan without(Plan plan, Class<? extends PlanEntry> kind) {
    return withEntries(plan, plan.entries().stream().filter(one -> !kind.isInstance(one)).toList());
  }

  private static Plan copy(
      Plan plan,
      List<Fact> facts,
      List<Change> changes,
      List<Refusal> refusals,
      List<Plan.Entry> entries) {
    return new Plan(
        plan.operation(), plan.target(), facts, changes, refusals, plan.forced(), entries);
  }
}
