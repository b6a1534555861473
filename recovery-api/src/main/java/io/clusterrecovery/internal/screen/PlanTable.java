package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.plan.PlanMaker;
import io.clusterrecovery.internal.plan.PostponedPlan;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.plan.StepIntents;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.PlanEntry.OfRunbook;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A plan as a person reads it. */
public final class PlanTable {

  private PlanTable() {}

  public static String of(Plan plan) {
    return RemainingTasks.after(
            table(plan, Presenter.JAVA, plan.notesForReaders()), plan.remaining())
        + warnings(plan.warnings(), Presenter.JAVA);
  }

  public static String of(RunbookPlan whole, UnaryOperator<String> words) {
    String maker = PlanMaker.of(whole).map(person -> ", planned by " + person).orElse("");
    String head = line("Runbook '" + whole.runbook() + "'" + maker);
    String text =
        IntStream.range(0, whole.steps().size())
            .mapToObj(i -> numbered(whole, i, words))
            .collect(Collectors.joining("\n", head, ""));
    return Presenter.of(words).addTasks(Printable.lines(text), whole.remaining())
        + warnings(whole.warnings(), words);
  }

  public static String of(RunbookPlan.Ahead ahead, UnaryOperator<String> words) {
    Plan plan = ahead.plan();
    if (plan != null) {
      return inRunbook(plan, words);
    }
    return "Will be planned when the earlier steps have results. "
        + (ahead.scope().isEmpty()
            ? "No scope is set, so this step may change anything."
            : "May change only " + String.join(", ", ahead.scope()) + ".");
  }

  private static String numbered(RunbookPlan whole, int index, UnaryOperator<String> words) {
    RunbookPlan.Ahead ahead = whole.steps().get(index);
    String intent =
        StepIntents.of(whole, ahead.step()).map(will -> "Will " + will + ".\n").orElse("");
    String inputs =
        StepInputs.shown(whole, ahead.step()).stream()
            .map(input -> Printable.line("With " + input) + "\n")
            .collect(Collectors.joining());
    return "%s. %s\n%s"
        .formatted(
            index + 1,
            Printable.line(ahead.step()),
            (intent + inputs + of(ahead, words)).indent(3).stripTrailing());
  }

  private static String warnings(List<String> warnings, UnaryOperator<String> words) {
    return warnings.stream()
        .map(w -> "\n" + Printable.line("WARNING: " + words.apply(w)))
        .collect(Collectors.joining());
  }

  /** {@return the plan without what the plan of the runbook says once for all steps} */
  private static String inRunbook(Plan plan, UnaryOperator<String> words) {
    return table(plan, words, Plans.without(plan, OfRunbook.class).notesForReaders());
  }

  private static String table(Plan plan, UnaryOperator<String> words, List<String> notes) {
    StringBuilder text = new StringBuilder();
    text.append(
        line(
            "Plan: %s, %s (fingerprint %s)"
                .formatted(plan.operation(), plan.target(), plan.fingerprint())));
    plan.facts().stream()
        .filter(f -> !f.name().equals(FactNames.WARNING) && !f.name().equals(FactNames.REMAINS))
        .forEach(f -> text.append(line("  found   " + words.apply(f.toString()))));
    plan.forced().forEach(f -> text.append(line("  forced  " + words.apply(f))));
    notes.forEach(n -> text.append(line("  note    " + words.apply(n))));
    plan.refusals().forEach(r -> text.append(line("  REFUSED " + words.apply(r.toString()))));
    text.append(plan.changes().isEmpty() ? "  " + nothing(plan) : table(plan.changes()));
    return text.toString().stripTrailing();
  }

  /** {@return what a plan without changes says in their place} */
  public static String nothing(Plan plan) {
    return plan.satisfied()
        ? PostponedPlan.intentOf(plan)
            .map("Will try to %s."::formatted)
            .orElse(
                PostponedPlan.isOne(plan)
                    ? "Will be planned in its turn."
                    : "Everything is already as planned: nothing to change.")
        : "Nothing will be changed.";
  }

  private static String table(List<Change> changes) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("what", "on", "from", "to", "undo"));
    for (Change c : changes) {
      String undo = c.undo() == Change.Undo.POSSIBLE ? "yes" : "no";
      rows.add(List.of(c.what(), c.on(), c.from(), c.to(), undo));
    }
    return TextTable.of(rows).lines().map(l -> "  " + l + "\n").collect(Collectors.joining());
  }

  private static String line(String text) {
    return Printable.line(text) + "\n";
  }
}
