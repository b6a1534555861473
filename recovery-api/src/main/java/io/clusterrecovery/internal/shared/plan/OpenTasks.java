package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Closes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps tasks true to the latest look. A plan has the subjects of its tasks in entries, so that
 * they are no part of its fingerprint.
 */
public final class OpenTasks {
  /** The task after the masters have changed. */
  public static final String CORRECT_SITE_FILE =
      "Correct 'masters' in your site file, if you keep one: the search for the cluster starts there. 'recover init SITE.yaml' prints it with today's masters.";

  private OpenTasks() {}

  /** Adds a task to a plan. */
  public static void plan(Plan.Builder plan, Task task) {
    plan.remains(task.text()).add(task);
  }

  /** Adds a warning that a recovery leaves out if it closes the warning's subjects. */
  public static void warn(Plan.Builder plan, Task warning) {
    plan.warn(warning.text()).add(warning);
  }

  /** Says in a plan that its step will close the tasks of other steps about a subject. */
  public static void willClose(Plan.Builder plan, String subject) {
    plan.add(new Closes(subject));
  }

  /** {@return the tasks of a plan} */
  public static List<Task> of(Plan plan) {
    return plan.remaining().stream().map(text -> find(plan, text)).toList();
  }

  /**
   * {@return the tasks that are left after all these plans} Each plan was made before any has run.
   */
  public static List<String> after(List<Plan> plans) {
    Predicate<String> closed = subject -> plans.stream().anyMatch(plan -> closes(plan, subject));
    return plans.stream()
        .flatMap(plan -> of(plan).stream())
        .flatMap(task -> task.without(closed).stream())
        .map(Task::text)
        .distinct()
        .toList();
  }

  /** {@return the plan without its tasks and warnings about these subjects} */
  public static Plan without(Plan plan, Predicate<String> closed) {
    List<Fact> facts =
        plan.facts().stream()
            .flatMap(fact ->
                find(plan, fact.value())
                    .without(closed)
                    .map(rest -> new Fact(fact.name(), rest.text()))
                    .stream())
            .toList();
    return Plans.adding(
        Plans.without(Plans.withFacts(plan, facts), Task.class),
        noted(plan).flatMap(task -> task.without(closed).stream()).toList());
  }

  /** {@return whether the plan's step will close the tasks about a subject} */
  public static boolean closes(Plan plan, String subject) {
    return plan.entries().contains(new Closes(subject));
  }

  /**
   * {@return a step that first records a task, so that a failure leaves it too} The step's plan and
   * fingerprint stay as they are.
   */
  public static <R> RecoveryStep<R> leaving(
      RecoveryStep<R> step, String subject, Supplier<Optional<String>> task) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          return new Prepared<>(
              own.plan(),
              acting -> {
                acting.remainsFor(subject, task.get().stream().toList());
                return own.act().apply(acting);
              });
        });
  }

  /** Closes the tasks about a subject. */
  public static void close(RunContext run, String subject) {
    run.remainsFor(subject, List.of());
  }

  /**
   * Closes all other tasks of the step. A resumed step can have corrected settings, and then never
   * looks at its earlier subjects again.
   */
  public static void keepOnly(RunContext run, List<String> tasks) {
    run.remaining().stream().filter(task -> !tasks.contains(task)).forEach(run::resolved);
  }

  private static Task find(Plan plan, String text) {
    return noted(plan).filter(task -> task.text().equals(text)).reduce(Task.of(text), Task::and);
  }

  private static Stream<Task> noted(Plan plan) {
    return plan.all(Task.class).stream();
  }
}
