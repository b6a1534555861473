package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Note;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Prominent;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Remark;
import io.clusterrecovery.internal.stored.Participants;
import io.clusterrecovery.internal.stored.StoredNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The first step of a recovery, which refuses for whatever would stop a later one too: all looks
 * are taken at the same time, so that one knows everything before the first change.
 *
 * <p>The plan is the first step's own; of the others it has the refusals, forcings, warnings and
 * tasks, and as a note what was seen, since their other facts may move before their turn comes.
 *
 * @param cloud the looks at DNS and load balancer; once the run has begun, their own steps refuse
 * @param masters the {@link Participants}
 */
record CheckedFirstStep<R>(
    RecoveryStep<R> first,
    List<RecoveryStep<?>> checks,
    List<RecoveryStep<?>> cloud,
    List<Fact> masters) {

  RecoveryStep<R> asStep() {
    return new ForwardingStep<>(first, this::prepare);
  }

  private Prepared<R> prepare(RunContext run) {
    List<RecoveryStep<?>> looks = new ArrayList<>(checks);
    if (!run.settings().checks().hasRunBegun()) {
      looks.addAll(cloud);
    }
    if (looks.isEmpty()) {
      return merged(first.prepare(run), List.of(), run);
    }
    try (ConcurrentPlans others = ConcurrentPlans.at(looks, run)) {
      Prepared<R> own = PlanOrRefusal.of(first, run);
      return merged(own, others.plans(), run);
    }
  }

  private Prepared<R> merged(Prepared<R> own, List<Plan> others, RunContext run) {
    List<Refusal> found =
        others.stream().flatMap(other -> other.refusals().stream()).distinct().toList();
    boolean later = own.plan().satisfied() && run.settings().checks().putOff(found);
    return new Prepared<>(merged(own.plan(), others, later ? List.of() : found), own.act());
  }

  private Plan merged(Plan own, List<Plan> others, List<Refusal> ofOthers) {
    List<Fact> facts = new ArrayList<>(own.facts());
    facts.addAll(masters);
    others.stream()
        .flatMap(other -> other.facts().stream())
        .filter(
            fact -> fact.name().equals(FactNames.WARNING) || fact.name().equals(FactNames.REMAINS))
        .filter(fact -> !facts.contains(fact))
        .forEachOrdered(facts::add);
    List<Refusal> refusals =
        Stream.concat(own.refusals().stream(), ofOthers.stream()).distinct().toList();
    List<String> forced =
        Stream.concat(Stream.of(own), others.stream())
            .flatMap(plan -> plan.forced().stream())
            .distinct()
            .toList();
    List<Plan.Entry> entries = new ArrayList<>(own.entries());
    for (Plan other : others) {
      entries.add(
          new Remark(
              "also checked before the first change: "
                  + other.operation()
                  + (other.target().isEmpty() ? "" : ", " + other.target())));
      entries.addAll(entriesForOuterPlan(other));
    }
    return new Plan(
        own.operation(),
        own.target(),
        facts,
        refusals.isEmpty() ? own.changes() : List.of(),
        refusals,
        forced,
        entries);
  }

  /** {@return the entries for a plan that includes this one} Its notes then name the operation. */
  static List<Plan.Entry> entriesForOuterPlan(Plan plan) {
    return plan.entries().stream()
        .map(entry ->
            entry instanceof Note && !(entry instanceof Prominent)
                ? new Remark(plan.operation() + ": " + StoredNotes.textOf(entry))
                : entry)
        .toList();
  }
}
