package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.plan.PlanMaker;
import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.plan.StepIntents;
import io.clusterrecovery.internal.shared.plan.Claims;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Caution;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoTestimony;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Sides;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Takes;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unasked;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.plan.PlanEntry.WitnessReason;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.internal.stored.Participants;
import io.clusterrecovery.internal.stored.StoredFacts;
import io.clusterrecovery.internal.stored.StoredNotes;
import io.clusterrecovery.internal.text.ChangeSentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A plan as somebody reads it who has to decide: its title, the loss, the steps, and last the
 * warnings and refusals, which stay on the screen. {@link PlanTable} has all of it.
 */
public final class PlanSummary {
  /** The name of a restore's facts that say what is wrong. */
  private static final String PROBLEM = "quorum";

  /** The names that one node's certificate may get. */
  private static final String NAMES = "serving names";

  private static final int MOST_NODES = 12;

  private enum Length {
    FULL,
    SHORT
  }

  private final Presenter presenter;

  public PlanSummary(Presenter presenter) {
    this.presenter = presenter;
  }

  public String of(Plan plan) {
    List<String> lines = new ArrayList<>();
    lines.add(Printable.line("Plan: %s, %s".formatted(plan.operation(), plan.target())));
    lines.addAll(decisive(List.of(plan), true, Length.FULL));
    time(plan).ifPresent(time -> lines.add(presenter.wrap("  takes    ", time)));
    lines.addAll(changes(plan, "  "));
    return finish(lines, plan.remaining(), List.of(plan), List.of());
  }

  public String of(RunbookPlan plan) {
    List<String> lines = head(plan, Length.FULL);
    List<RunbookPlan.Ahead> steps = presenter.shownSteps(plan);
    lines.addAll(time(steps));
    for (int i = 0; i < steps.size(); i++) {
      RunbookPlan.Ahead ahead = steps.get(i);
      Plan own = ahead.plan();
      String number = "%s. ".formatted(i + 1);
      if (own == null) {
        lines.add(
            presenter.wrap(
                number,
                presenter.rename(ahead.step())
                    + ": will "
                    + StepIntents.of(plan, ahead.step())
                        .orElseGet(() -> undescribed(ahead.scope()))));
      } else {
        lines.add(number + Printable.line(ahead.step()));
        lines.addAll(changes(own, "   "));
      }
      StepInputs.shown(plan, ahead.step())
          .forEach(input -> lines.add(Wrapped.of("   with ", input)));
    }
    return finish(lines, plan);
  }

  /** {@return the plan without paths, single changes and times} */
  public String outline(RunbookPlan plan) {
    List<String> lines = head(plan, Length.SHORT);
    // Steps that will not run would only push the refusals off the screen.
    if (plan.refusals().isEmpty()) {
      lines.addAll(StepOutline.of(plan, presenter));
    }
    return finish(lines, plan);
  }

  private List<String> head(RunbookPlan plan, Length length) {
    List<Plan> plans = plan.plans();
    List<String> lines = new ArrayList<>();
    String maker = PlanMaker.of(plan).map(person -> ", planned by " + person).orElse("");
    lines.add(Printable.line("Runbook '%s'%s".formatted(plan.runbook(), maker)));
    lines.addAll(decisive(plans, plans.size() == presenter.shownSteps(plan).size(), length));
    return lines;
  }

  public static String undescribed(List<String> scope) {
    return scope.isEmpty()
        ? "be planned from the results of earlier steps"
        : "change only " + String.join(", ", scope);
  }

  private String finish(List<String> above, RunbookPlan plan) {
    return finish(above, plan.remaining(), plan.plans(), StepInputs.warnings(plan));
  }

  /** {@return the screen, ended by the tasks and by what a person must not miss} */
  private String finish(
      List<String> above, List<String> tasks, List<Plan> plans, List<String> uncovered) {
    List<String> lines =
        new ArrayList<>(List.of(presenter.addTasks(String.join("\n", above), tasks)));
    Warnings warnings = new Warnings();
    plans.forEach(plan -> lines.addAll(warnings.takeNew(plan, presenter)));
    // Several steps compare the hosts. The one that was given most of them says most.
    all(plans, Sides.class, Sides::text).stream()
        .max(Comparator.comparingInt(String::length))
        .ifPresent(text -> lines.add(presenter.wrap("WARNING: ", text)));
    all(plans, Caution.class, Caution::text)
        .forEach(text -> lines.add(presenter.wrap("WARNING: ", text)));
    uncovered.forEach(text -> lines.add(presenter.wrap("WARNING: ", text)));
    lines.addAll(refusals(plans));
    return String.join("\n", lines);
  }

  public List<String> refusals(List<Plan> plans) {
    return all(plans, Plan::refusals).stream()
        .map(refusal -> presenter.wrap("REFUSED: ", refusal))
        .toList();
  }

  /**
   * The lines that the decision depends on.
   *
   * @param whole whether each step has a plan
   */
  private List<String> decisive(List<Plan> plans, boolean whole, Length length) {
    List<String> lines = new ArrayList<>();
    add("  journal  ", all(plans, plan -> plan.values(FactNames.RUN)), lines);
    all(plans, plan -> Claims.of(plan).restore().isPresent() ? plan.values(PROBLEM) : List.of())
        .forEach(problem -> lines.add(presenter.wrap("  problem  ", problem)));
    add("  source   ", all(plans, plan -> plan.values(FactNames.SOURCE)), lines);
    String label = "  lost     ";
    List<String> losses = all(plans, plan -> plan.values(FactNames.LOSS));
    for (String loss : length == Length.FULL ? LossText.lines(losses) : LossText.amounts(losses)) {
      lines.add(presenter.wrap(label, loss));
      label = " ".repeat(label.length());
    }
    // A loss that grows while a person reads the plan is a note, and so not in the fingerprint.
    all(plans, GrowingLoss.class, GrowingLoss::what)
        .forEach(loss -> lines.add(presenter.wrap("  lost     ", loss)));
    if (losses.isEmpty() && plans.stream().noneMatch(plan -> plan.has(GrowingLoss.class))) {
      add(
          "  lost     ",
          all(plans, plan -> LossEntry.in(plan).stream().map(LossEntry::text).toList()),
          lines);
    }
    add("  joins    ", all(plans, Participants::joining), lines);
    lines.addAll(names(plans, length));
    List<Change> changes = plans.stream().flatMap(plan -> plan.changes().stream()).toList();
    // That the first steps can be undone says nothing of a run with further ones.
    if (changes.stream().anyMatch(change -> whole || change.undo() == Change.Undo.IMPOSSIBLE)) {
      lines.add(undo(changes, length));
    }

    testimonies(plans, length).forEach(said -> lines.add(presenter.wrap("  witness  ", said)));
    all(plans, Unseen.class, Unseen::why)
        .forEach(why -> lines.add(presenter.wrap("  unseen   ", why)));
    add("  expires  ", all(plans, plan -> plan.values(FactNames.EXPIRES)), lines);
    add("  you say  ", all(plans, Plan::vouched), lines);
    add("  forced   ", all(plans, Plan::forced), lines);
    return lines;
  }

  private List<String> names(List<Plan> plans, Length length) {
    List<String> nodes = all(plans, plan -> plan.values(NAMES));
    int shown = length == Length.FULL ? nodes.size() : Math.min(nodes.size(), MOST_NODES);
    List<String> lines = new ArrayList<>();
    nodes.subList(0, shown).forEach(node -> lines.add(presenter.wrap("  names    ", node)));
    if (shown < nodes.size()) {
      lines.add("           the details have the names of all %s nodes".formatted(nodes.size()));
    }
    return lines;
  }

  /**
   * A warning names the masters that no witness has confirmed. So a short plan leaves out a witness
   * that does not know, and a full plan gives all of them one line. Both name one that could not be
   * asked only once.
   */
  private static List<String> testimonies(List<Plan> plans, Length length) {
    Stream<String> all = all(plans, plan -> plan.values(FactNames.TESTIMONY)).stream();
    List<String> unknown =
        length == Length.FULL ? all(plans, NoTestimony.class, NoTestimony::line) : List.of();
    if (length == Length.FULL && unknown.isEmpty()) {
      Map<String, String> reasons =
          Plans.byKey(plans, WitnessReason.class, WitnessReason::testimony, StoredNotes::textOf);
      return all.map(said -> reasons.getOrDefault(said, said)).toList();
    }
    return Stream.of(
            all.filter(said -> !StoredFacts.isUnknownTestimony(said)),
            unknown.stream(),
            Plans.byKey(plans, Unasked.class, Unasked::source, Unasked::testimony)
                .values()
                .stream())
        .flatMap(some -> some)
        .toList();
  }

  /** Some steps cannot be planned before others have results, so their time is unknown. */
  private List<String> time(List<RunbookPlan.Ahead> steps) {
    List<String> known = new ArrayList<>();
    int later = 0;
    for (RunbookPlan.Ahead ahead : steps) {
      Plan plan = ahead.plan();
      if (plan == null) {
        later++;
      } else {
        time(plan).ifPresent(time -> known.add(ahead.step() + ": " + time));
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
    return List.of(presenter.wrap("  takes    ", String.join("; ", known)));
  }

  private static Optional<String> time(Plan plan) {
    return plan.all(Takes.class).stream()
        .filter(any -> !plan.changes().isEmpty())
        .map(Takes::time)
        .findFirst();
  }

  private String undo(List<Change> changes, Length length) {
    String which = length == Length.FULL ? "listed change" : "planned change";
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
        : presenter.wrap("  no undo  ", forGood);
  }

  private void add(String label, List<String> texts, List<String> lines) {
    if (!texts.isEmpty()) {
      lines.add(presenter.wrap(label, String.join("; ", texts)));
    }
  }

  private static List<String> all(List<Plan> plans, Function<Plan, List<?>> part) {
    return plans.stream()
        .flatMap(plan -> part.apply(plan).stream())
        .map(String::valueOf)
        .distinct()
        .toList();
  }

  private static <T extends PlanEntry> List<String> all(
      List<Plan> plans, Class<T> kind, Function<T, String> text) {
    return Plans.all(plans, kind).map(text).distinct().toList();
  }

  private List<String> changes(Plan plan, String indent) {
    if (plan.changes().isEmpty()) {
      return List.of(indent + PlanTable.nothing(plan));
    }
    return plan.changes().stream().map(change -> line(change, indent)).toList();
  }

  private String line(Change change, String indent) {
    return presenter.wrap(indent + "- ", ChangeSentence.of(change));
  }
}
