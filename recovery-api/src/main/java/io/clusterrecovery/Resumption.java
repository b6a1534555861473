package io.clusterrecovery;

import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.RunbookPlan.Ahead;
import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.PermissionLog;
import io.clusterrecovery.internal.journal.Revocations;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The way in which a runbook goes on with a journal that has a run: it continues that run, or
 * begins the next.
 *
 * <p>The plan names the run in the journal. So it never has the fingerprint of a plan that was
 * accepted for an earlier run, even if the two outages look the same.
 *
 * @param continues whether it is the same run, with its id, its stored values and its locks
 * @param revocations those that the plan shows, and that its acceptance covers
 */
record Resumption(RunbookPlan plan, boolean continues, Revocations revocations) {

  /** The name of the step that holds that fact in a plan in which no step has a plan. */
  static final String READING = "read the journal";

  private static final String CONTINUES = "continues run ";

  /** Plans the rest of the run, or the next run. Changes nothing, not even the journal. */
  static Resumption of(String name, RunOrder order, RunbookSettings settings, Journal journal) {
    Attempts past = Attempts.of(journal.entries());
    RunId id = new RunId(past.run());
    if (isOpen(past) && past.runbook().equals(name)) {
      Journal copy = journal.inMemory();
      copy.append(JournalEntry.Kind.RESUMED, name, id.value());
      RunbookPlan rest = settings.plan(name, order.of(journal), id, copy, null);
      if (!any(rest, (step, plan) -> ResumeRules.needsNewRun(step, plan, past))) {
        Revocations found = new Revocations(copy);
        String fact = CONTINUES + id + found.open().map(", which "::concat).orElse("");
        return new Resumption(
            naming(rest, fact, UnforeseenHazards.find(rest, journal)), true, found);
      }
    }
    RunbookPlan next =
        settings.plan(name, order.ofNewRun(), RunId.startingAt(settings.clock.now()), null, id);
    String fact = "begins a new run after run %s, which %s".formatted(id, ending(past.state()));
    return new Resumption(naming(next, fact, List.of()), false, new Revocations(null));
  }

  /** See {@link Runbook#needsAcceptance}. */
  static boolean needsAcceptance(RunbookPlan rest, Journal journal) {
    Attempts past = Attempts.of(journal.entries());
    PermissionLog log = new PermissionLog(journal);
    AcceptedPlan accepted = AcceptedPlan.in(past);
    return !isOpen(past)
        || past.succeeded().isEmpty()
        || UnforeseenHazards.find(rest, journal).stream()
            .anyMatch(hazard ->
                !hazard.isShownIn(past.accepted().map(RunbookPlan::plans).orElse(List.of())))
        || past.accepted().filter(was -> StepInputs.differWithoutPlan(was, rest)).isPresent()
        || !any(rest, (step, plan) -> plan.values(FactNames.RUN).contains(CONTINUES + past.run()))
        || any(rest, (step, plan) -> ResumeRules.isRestore(step, plan) && !plan.satisfied())
        || any(rest, (step, plan) -> accepted.refusal(step, plan, log).isPresent());
  }

  static boolean isOpen(Attempts past) {
    return past.state() == State.NOT_ENDED || past.state() == State.STOPPED;
  }

  private static String ending(State state) {
    return switch (state) {
      case FINISHED -> "has finished";
      case ROLLED_BACK -> "was rolled back";
      default -> "has not finished and can then never be resumed";
    };
  }

  private static boolean any(RunbookPlan whole, BiPredicate<String, Plan> test) {
    return whole.steps().stream()
        .anyMatch(a -> whole.of(a.step()).filter(plan -> test.test(a.step(), plan)).isPresent());
  }

  /** The first step that has a plan gets the fact, and the hazards of steps without one. */
  private static RunbookPlan naming(RunbookPlan whole, String fact, List<HazardEntry> hazards) {
    List<Ahead> steps = new ArrayList<>(whole.steps());
    for (int i = 0; i < steps.size(); i++) {
      Plan plan = steps.get(i).plan();
      if (plan != null) {
        Plan.Builder named =
            Plan.of(plan.operation(), plan.target()).fact(FactNames.RUN, fact).addAll(plan);
        hazards.forEach(hazard -> hazard.addTo(named));
        steps.set(i, new Ahead(steps.get(i).step(), named.build(), steps.get(i).scope()));
        return new RunbookPlan(whole.runbook(), steps);
      }
    }
    Plan.Builder reading = Plan.of(READING, whole.runbook()).fact(FactNames.RUN, fact);
    StepInputs.uncovered(whole).forEach(reading::add);
    hazards.forEach(hazard -> hazard.addTo(reading));
    Plan own = reading.build();
    steps.add(0, new Ahead(own.operation(), own, List.of()));
    return new RunbookPlan(whole.runbook(), steps);
  }
}
