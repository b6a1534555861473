package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Marks a step that hands a change to a slow outside system before the run needs the result. An
 * early try has short limits, and may fail. The step then gets an ordinary try before the wait that
 * {@linkplain RunbookStep#continues() continues} it.
 *
 * @param objection tells in a sentence why an early try would not be safe now
 * @param usefulFor the steps before which a missing change gets another early try
 * @param hiddenIfIdle the steps that screens leave out if there is nothing to submit
 */
record Submission(
    Function<Results, Optional<String>> objection,
    Set<String> usefulFor,
    List<String> hiddenIfIdle) {

  Submission(Function<Results, Optional<String>> objection, Set<String> usefulFor) {
    this(objection, usefulFor, List.of());
  }

  /** The limit of each call and each wait of an early try. */
  static final Duration LIMIT = Duration.ofSeconds(4);

  /** Begins the line that explains a postponed submission. A console always shows that line. */
  static final String POSTPONED = "The run goes on, and comes back to ";

  Submission hidingIfIdle(String... steps) {
    return new Submission(objection, usefulFor, List.of(steps));
  }

  /** {@return the step's plan, with the notes that hide those steps} */
  Plan markIfIdle(Plan plan) {
    if (hiddenIfIdle.isEmpty() || !plan.satisfied()) {
      return plan;
    }
    Stream<ShownAs> hiding = hiddenIfIdle.stream().map(ShownAs::hiding);
    return Plans.withEntries(
        plan, Stream.<Plan.Entry>concat(plan.entries().stream(), hiding).distinct().toList());
  }
}
