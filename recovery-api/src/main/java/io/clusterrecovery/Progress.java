package io.clusterrecovery;

import io.clusterrecovery.internal.text.Durations;
import java.time.Duration;

/**
 * The progress of a run at one moment.
 *
 * @param step the current or last step, or empty before the first
 * @param number that step's number, from 1, or 0 before the first
 * @param of the number of steps
 * @param doing the current activity: a change, a wait with its last state, a transfer; or empty
 * @param elapsed the time since the run began, by its clock
 * @param ended whether the run has ended
 */
public record Progress(
    String step, int number, int of, String doing, Duration elapsed, boolean ended) {

  @Override
  public String toString() {
    if (number == 0) {
      return ended ? "ended before the first step" : "not started";
    }
    String now = ended ? "ended" : doing;
    return Printable.line(
        "step %s of %s '%s', %s%s"
            .formatted(
                number, of, step, Durations.words(elapsed), now.isEmpty() ? "" : ": " + now));
  }
}
