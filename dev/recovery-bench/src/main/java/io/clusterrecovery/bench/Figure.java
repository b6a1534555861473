package io.clusterrecovery.bench;

import java.time.Duration;

/**
 * Something that is measured, and what it has to reach.
 *
 * @param name what is measured, and against what
 * @param unit the unit of both sides, such as {@code s}
 * @param goal what it has to reach
 */
record Figure(String name, String unit, Goal goal) {
  /** {@return the same from a distance, where the goal without one does not count} */
  Figure at(Duration roundTrip) {
    return at(roundTrip, Goal.none());
  }

  Figure at(Duration roundTrip, Goal there) {
    return roundTrip.isZero()
        ? this
        : new Figure("%s, round trip %s ms".formatted(name, roundTrip.toMillis()), unit, there);
  }
}
