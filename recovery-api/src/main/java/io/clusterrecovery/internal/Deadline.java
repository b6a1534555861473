package io.clusterrecovery.internal;

import io.clusterrecovery.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The end of a run's time.
 *
 * @param each the most that one call or wait may take, or null
 */
public record Deadline(@Nullable Duration end, @Nullable Duration each, Clock clock) {

  public static Deadline none() {
    return new Deadline(null, null, Clock.system());
  }

  public static Deadline in(Duration time, Clock clock) {
    return new Deadline(clock.elapsed().plus(time), null, clock);
  }

  public Deadline earlierBy(Duration time) {
    return new Deadline(end == null ? null : end.minus(time), each, clock);
  }

  public Deadline eachWithin(Duration limit) {
    return new Deadline(end, limit, clock);
  }

  /** {@return the time that one call or wait with this limit may take} */
  public Duration within(Duration limit) {
    return leftOf(each != null && each.compareTo(limit) < 0 ? each : limit);
  }

  /** {@return the limit, or the time until the end if that is shorter} */
  public Duration leftOf(Duration limit) {
    if (end == null) {
      return limit;
    }
    Duration left = end.minus(clock.elapsed());
    Duration atLeast = left.isNegative() ? Duration.ZERO : left;
    return atLeast.compareTo(limit) < 0 ? atLeast : limit;
  }
}
