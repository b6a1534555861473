package io.clusterrecovery;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Marks a step that hands a change to a slow outside system before the run needs the result. An
 * early try has short limits, and may fail. The step then gets an ordinary try before the wait that
 * {@linkplain RunbookStep#continues() continues} it.
 *
 * @param objection tells in a sentence why an early try would not be safe now
 * @param usefulFor the steps before which a missing change gets another early try
 */
record Submission(Function<Results, Optional<String>> objection, Set<String> usefulFor) {
  /** The limit of each call and each wait of an early try. */
  static final Duration LIMIT = Duration.ofSeconds(4);

  /** Begins the line that explains a postponed submission. A console always shows that line. */
  static final String POSTPONED = "The run goes on, and comes back to ";
}
