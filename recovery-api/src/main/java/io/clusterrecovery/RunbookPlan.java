package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.plan.StepInputs;
import io.clusterrecovery.internal.screen.PlanSummary;
import io.clusterrecovery.internal.screen.PlanTable;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.stored.Fingerprint;
import io.clusterrecovery.internal.stored.PlanVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plans of all steps of a runbook, as far as they can be known before the first step.
 *
 * @param runbook the runbook's name
 * @param steps its steps, in order
 */
public record RunbookPlan(String runbook, List<Ahead> steps) {

  /**
   * The plan of one step.
   *
   * @param step the step's name
   * @param plan its plan, or null if the step depends on earlier results
   * @param scope for a step without a plan: the allowed targets of its changes, sorted; empty if no
   *     scope is set
   */
  public record Ahead(String step, @Nullable Plan plan, List<String> scope) {
    /** Copies the list. */
    public Ahead {
      requireNonNull(step, "step");
      scope = scope.stream().sorted().toList();
    }

    private Ahead madeBy(@Nullable String version) {
      return plan == null ? this : new Ahead(step, PlanVersion.read(plan, version), scope);
    }
  }

  /** Copies the list. */
  public RunbookPlan {
    requireNonNull(runbook, "runbook");
    steps = List.copyOf(steps);
  }

  /** {@return all reasons not to start, of all steps, without duplicates} */
  public List<Refusal> refusals() {
    return plans().stream().flatMap(p -> p.refusals().stream()).distinct().toList();
  }

  /**
   * {@return all safety checks that the caller has overridden, of all steps, without duplicates}
   */
  public List<String> forced() {
    return plans().stream().flatMap(p -> p.forced().stream()).distinct().toList();
  }

  /** {@return what a person must know before accepting the plan, of all steps} */
  public List<String> warnings() {
    return Stream.concat(
            plans().stream().flatMap(p -> p.warnings().stream()),
            StepInputs.warnings(this).stream())
        .distinct()
        .toList();
  }

  /**
   * {@return the tasks that people must do after the run, of all steps that are planned} A plan
   * with refusals has none.
   */
  public List<String> remaining() {
    return refusals().isEmpty() ? OpenTasks.after(plans()) : List.of();
  }

  /** {@return the {@link Plan#losses()} of all steps that are planned} */
  public List<Loss> losses() {
    return lossEntries().stream().map(Loss::new).toList();
  }

  /** {@return the warnings of all steps that need consent} To run this plan gives it. */
  public List<Hazard> hazards() {
    return plans().stream().flatMap(p -> p.hazards().stream()).distinct().toList();
  }

  private List<LossEntry> lossEntries() {
    return plans().stream().flatMap(p -> LossEntry.in(p).stream()).distinct().toList();
  }

  /** {@return the {@link Plan#notesForReaders()} of all steps, without duplicates} */
  public List<String> notesForReaders() {
    return Stream.concat(
            plans().stream().flatMap(p -> p.notesForReaders().stream()),
            StepInputs.warnings(this).stream())
        .distinct()
        .toList();
  }

  /** {@return what is true only because the caller said so, of all steps, without duplicates} */
  public List<String> vouched() {
    return plans().stream().flatMap(p -> p.vouched().stream()).distinct().toList();
  }

  /** {@return the plan of that step, if it has one} */
  public Optional<Plan> of(String step) {
    return steps.stream().filter(ahead -> ahead.step().equals(step)).findFirst().map(Ahead::plan);
  }

  /** {@return whether this is a plan of {@link Runbook#planResume()}} */
  boolean isResumption() {
    return plans().stream().anyMatch(plan -> !plan.values(FactNames.RUN).isEmpty());
  }

  /**
   * {@return the differences to another plan of the same runbook, step by step; empty if there are
   * none}
   */
  public List<String> differences(RunbookPlan other) {
    List<String> inSteps = differencesInSteps(other.runbook, other.names());
    if (!inSteps.isEmpty()) {
      return inSteps;
    }
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      String step = steps.get(i).step();
      String inPlans = difference(steps.get(i), other.steps.get(i));
      String difference =
          StepInputs.difference(inputsOf(step), other.inputsOf(step)).orElse(inPlans);
      if (!difference.isEmpty()) {
        differences.add("step '%s': %s".formatted(step, difference));
      }
    }
    return differences;
  }

  /**
   * {@return the difference to a runbook with that name and those steps; empty if there is none}
   */
  List<String> differencesInSteps(String otherName, List<String> otherSteps) {
    return runbook.equals(otherName) && names().equals(otherSteps)
        ? List.of()
        : List.of(
            "the plan was for '%s' with the steps %s, but is now for '%s' with the steps %s"
                .formatted(runbook, names(), otherName, otherSteps));
  }

  boolean hasOtherInputs(RunbookPlan other) {
    return names().stream().anyMatch(step -> !inputsOf(step).equals(other.inputsOf(step)));
  }

  private List<String> inputsOf(String step) {
    return StepInputs.of(plans(), step);
  }

  private static String difference(Ahead was, Ahead is) {
    Plan before = was.plan();
    Plan now = is.plan();
    if (before != null && now != null) {
      return before.fingerprint().equals(now.fingerprint()) ? "" : PlanDrift.between(before, now);
    }
    return was.equals(is)
        ? ""
        : "before: %s Now: %s"
            .formatted(PlanTable.of(was, Presenter.JAVA), PlanTable.of(is, Presenter.JAVA));
  }

  /**
   * {@return a digest of this plan} It covers the runbook's name, the names of its steps, the
   * {@link Plan#fingerprint()} of each step that is planned, and the scope of each step that is
   * not. Of a step that you have added, it also covers the settings of the five operations, and the
   * {@linkplain Runbook.Builder#inputs inputs}. It covers no other notes, and no limits of waits.
   * Two plans have the same digest if {@link #differences} finds none.
   */
  public String fingerprint() {
    return Fingerprint.of(
        runbook,
        steps.stream()
            .map(ahead -> {
              Plan plan = ahead.plan();
              String content = plan == null ? "" : plan.fingerprint();
              return Stream.concat(
                      Stream.of(ahead.step(), content, String.join("\n", ahead.scope())),
                      inputsOf(ahead.step()).stream())
                  .toList();
            })
            .toList());
  }

  /** {@return this plan as JSON} */
  public String toJson() {
    return Json.write(
        new Stored(
            runbook,
            steps,
            PlanVersion.OWN,
            fingerprint(),
            remaining(),
            lossEntries(),
            notesForReaders()));
  }

  /**
   * Reads a plan back, as {@link Plan#fromJson} does.
   *
   * @throws IllegalArgumentException if the text is not a plan of a runbook
   */
  public static RunbookPlan fromJson(String json) {
    RunbookPlan plan = Json.read(json, RunbookPlan.class);
    String version = PlanVersion.in(json);
    return new RunbookPlan(
        plan.runbook(), plan.steps().stream().map(ahead -> ahead.madeBy(version)).toList());
  }

  /** A plan as it is written, with the version that made it. */
  private record Stored(
      String runbook,
      List<Ahead> steps,
      String version,
      String fingerprint,
      List<String> remaining,
      List<LossEntry> losses,
      List<String> notesForReaders) {}

  /** {@return whether another version of the SDK made it} */
  boolean isOfOtherVersion() {
    return plans().stream().anyMatch(PlanVersion::isOther);
  }

  /** {@return the names of the steps} */
  public List<String> names() {
    return steps.stream().map(Ahead::step).toList();
  }

  /** {@return the plans of the steps that have one} */
  public List<Plan> plans() {
    return steps.stream().flatMap(ahead -> Stream.ofNullable(ahead.plan())).toList();
  }

  @Override
  public String toString() {
    return textIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #toString()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String textIn(UnaryOperator<String> words) {
    return new PlanSummary(Presenter.of(words).knowing(plans())).of(this);
  }

  /**
   * {@return this plan for one screen} It has all refusals, warnings and tasks, the amount of the
   * loss, and each change that cannot be undone. {@link #toString()} adds the other changes with
   * their paths.
   */
  public String summary() {
    return summaryIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #summary()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String summaryIn(UnaryOperator<String> words) {
    return new PlanSummary(Presenter.of(words).knowing(plans())).outline(this);
  }

  /** {@return this plan with everything that was found for each step} */
  public String details() {
    return detailsIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #details()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String detailsIn(UnaryOperator<String> words) {
    return PlanTable.of(this, words);
  }
}
