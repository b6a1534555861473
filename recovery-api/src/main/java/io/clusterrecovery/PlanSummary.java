package io.clusterrecovery;

import io.clusterrecovery.internal.shared.FailedLook;
import io.clusterrecovery.internal.shared.UnaskedWitness;
import io.clusterrecovery.internal.shared.Wrapped;
import io.clusterrecovery.internal.text.ChangeSentence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A plan as somebody reads it who has to decide: first what counts, then the changes. {@link
 * PlanTable} has all of it.
 */
final class PlanSummary {
  /**
   * The names of facts that say what is wrong, what a restore would lose, and what witnesses say.
   */
  private static final String PROBLEM = "quorum";

  static final String LOSS = "would be lost";
  private static final String TESTIMONY = "testimony";

  /** The names that one node's certificate may get. */
  private static final String NAMES = "serving names";

  private static final int MOST_NODES = 12;

  private enum Length {
    FULL,
    SHORT
  }

  private PlanSummary() {}

  static String of(Plan plan) {
    List<String> lines = first(List.of(plan));
    lines.add(Printable.line("Plan: %s, %s".formatted(plan.operation(), plan.target())));
    lines.addAll(decisive(List.of(plan), true, Length.FULL));
    plan.time().ifPresent(time -> lines.add(Wrapped.of("  takes    ", time)));
    lines.addAll(changes(plan, "  "));
    return RemainingTasks.after(String.join("\n", lines), plan.remaining());
  }

  static String of(RunbookPlan plan) {
    List<String> lines = head(plan, Length.FULL);
    lines.addAll(time(plan.steps()));
    for (int i = 0; i < plan.steps().size(); i++) {
      RunbookPlan.Ahead ahead = plan.steps().get(i);
      Plan own = ahead.plan();
      String number = "%s. ".formatted(i + 1);
      if (own == null) {
        lines.add(
            Wrapped.of(
                number,
                ahead.step()
                    + ": will "
                    + StepIntents.of(plan, ahead.step())
                        .orElseGet(() -> undescribed(ahead.scope()))));
      } else {
        lines.add(number + Printable.line(ahead.step()));
        lines.addAll(changes(own, "   "));
      }
    }
    if (plan.plans().size() < plan.steps().size()) {
      lines.add("A step with \"will\" chooses its exact changes when its turn comes.");
    }
    return RemainingTasks.after(String.join("\n", lines), plan.remaining());
  }

  /** {@return the plan without paths, single changes and times} */
  static String outline(RunbookPlan plan) {
    List<String> lines = head(plan, Length.SHORT);
    // Steps that will not run would only push the refusals off the screen.
    if (plan.refusals().isEmpty()) {
      lines.addAll(StepOutline.of(plan));
    }
    return RemainingTasks.after(String.join("\n", lines), plan.remaining());
  }

  private static List<String> head(RunbookPlan plan, Length length) {
    List<Plan> plans = plan.plans();
    List<String> lines = first(plans);
    String maker = plan.maker().map(person -> ", planned by " + person).orElse("");
    lines.add(Printable.line("Runbook '%s'%s".formatted(plan.runbook(), maker)));
    lines.addAll(decisive(plans, plans.size() == plan.steps().size(), length));
    return lines;
  }

  static String undescribed(List<String> scope) {
    return scope.isEmpty()
        ? "be planned from the results of earlier steps"
        : "change only " + String.join(", ", scope);
  }

  /** {@return what a person must not miss: refusals and warnings} */
  private static List<String> first(List<Plan> plans) {
    List<String> lines = new ArrayList<>(refusals(plans));
    Warnings warnings = new Warnings();
    plans.forEach(plan -> lines.addAll(warnings.takeNew(plan)));
    return lines;
  }

  static List<String> refusals(List<Plan> plans) {
    return all(plans, Plan::refusals).stream()
        .map(refusal -> Wrapped.of("REFUSED: ", refusal))
        .toList();
  }

  /**
   * What the decision depends on.
   *
   * @param whole whether each step has a plan
   */
  private static List<String> decisive(List<Plan> plans, boolean whole, Length length) {
    List<String> lines = new ArrayList<>();
    add("  journal  ", all(plans, plan -> plan.values(Resumption.FACT)), lines);
    all(plans, plan -> plan.values(PROBLEM))
        .forEach(problem -> lines.add(Wrapped.of("  problem  ", problem)));
    String label = "  lost     ";
    List<String> losses = all(plans, plan -> plan.values(LOSS));
    for (String loss : length == Length.FULL ? LossText.lines(losses) : LossText.amounts(losses)) {
      lines.add(Wrapped.of(label, loss));
      label = " ".repeat(label.length());
    }
    // A loss that grows while a person reads the plan is a note, and so not in the fingerprint.
    all(plans, Plan::notes).stream()
        .filter(note -> note.startsWith(LOSS + ": "))
        .forEach(note -> lines.add(Wrapped.of("  lost     ", note.substring(LOSS.length() + 2))));
    add("  joins    ", all(plans, plan -> plan.values(Participants.NEW)), lines);
    lines.addAll(names(plans, length));
    List<Change> changes = plans.stream().flatMap(plan -> plan.changes().stream()).toList();
    if (!changes.isEmpty()) {
      lines.add(undo(changes, length));
      if (!whole) {
        lines.add("           later steps may make changes that cannot be undone");
      }
    }
    testimonies(plans, length).forEach(said -> lines.add(Wrapped.of("  witness  ", said)));
    all(plans, Plan::notes).stream()
        .filter(note -> note.startsWith(FailedLook.NOTE))
        .forEach(
            note -> lines.add(Wrapped.of("  unseen   ", note.substring(FailedLook.NOTE.length()))));
    add("  you say  ", all(plans, Plan::vouched), lines);
    add("  forced   ", all(plans, Plan::forced), lines);
    return lines;
  }

  private static List<String> names(List<Plan> plans, Length length) {
    List<String> nodes = all(plans, plan -> plan.values(NAMES));
    int shown = length == Length.FULL ? nodes.size() : Math.min(nodes.size(), MOST_NODES);
    List<String> lines = new ArrayList<>();
    nodes.subList(0, shown).forEach(node -> lines.add(Wrapped.of("  names    ", node)));
    if (shown < nodes.size()) {
      lines.add("           the details have the names of all %s nodes".formatted(nodes.size()));
    }
    return lines;
  }

  /**
   * A warning names the masters that no witness has confirmed. So a short plan leaves out a witness
   * that does not know, and names one that could not be asked only once.
   */
  private static List<String> testimonies(List<Plan> plans, Length length) {
    List<String> shown = new ArrayList<>();
    Set<String> unasked = new HashSet<>();
    for (String said : all(plans, plan -> plan.values(TESTIMONY))) {
      String whole = withReason(said, plans);
      int source = said.indexOf(", ") + 2;
      if (length == Length.FULL || !said.endsWith(": unknown")) {
        shown.add(whole);
      } else if (UnaskedWitness.isIn(whole.substring(source))
          && unasked.add(said.substring(source))) {
        shown.add(whole.substring(source));
      }
    }
    return shown;
  }

  /** The reason of a witness that does not know is a note, so that it is not in the fingerprint. */
  private static String withReason(String testimony, List<Plan> plans) {
    return all(plans, Plan::notes).stream()
        .filter(note -> note.startsWith(testimony + " ("))
        .findFirst()
        .orElse(testimony);
  }

  /** Some steps cannot be planned before others have results, so their time is unknown. */
  private static List<String> time(List<RunbookPlan.Ahead> steps) {
    List<String> known = new ArrayList<>();
    int later = 0;
    for (RunbookPlan.Ahead ahead : steps) {
      Plan plan = ahead.plan();
      if (plan == null) {
        later++;
      } else {
        plan.time().ifPresent(time -> known.add(ahead.step() + ": " + time));
      }
    }
    if (known.isEmpty()) {
      return List.of();
    }
    if (later > 0) {
      known.add(
          "the time of %s is not known yet"
              .formatted(later == 1 ? "1 later step" : later + " later steps"));
    }
    return List.of(Wrapped.of("  takes    ", String.join("; ", known)));
  }

  private static String undo(List<Change> changes, Length length) {
    String which = length == Length.FULL ? "listed change" : "change that is planned so far";
    if (changes.size() > 1
        && changes.stream().allMatch(change -> change.undo() == Change.Undo.IMPOSSIBLE)) {
      return "  no undo  no %s can be undone".formatted(which);
    }
    String forGood =
        changes.stream()
            .filter(change -> change.undo() == Change.Undo.IMPOSSIBLE)
            .map(Change::phrase)
            .distinct()
            .collect(Collectors.joining("; "));
    return forGood.isEmpty()
        ? "  undo     each %s can be undone".formatted(which)
        : Wrapped.of("  no undo  ", forGood);
  }

  private static void add(String label, List<String> texts, List<String> lines) {
    if (!texts.isEmpty()) {
      lines.add(Wrapped.of(label, String.join("; ", texts)));
    }
  }

  private static List<String> all(List<Plan> plans, Function<Plan, List<?>> part) {
    return plans.stream()
        .flatMap(plan -> part.apply(plan).stream())
        .map(String::valueOf)
        .distinct()
        .toList();
  }

  private static List<String> changes(Plan plan, String indent) {
    if (plan.changes().isEmpty()) {
      return List.of(indent + PlanTable.nothing(plan));
    }
    return plan.changes().stream().map(change -> line(change, indent)).toList();
  }

  private static String line(Change change, String indent) {
    return Wrapped.of(indent + "- ", ChangeSentence.of(change));
  }
}
