package io.clusterrecovery.internal;

import io.clusterrecovery.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The end of a run's time. */
public record Deadline(@Nullable Duration end, Clock clock) {

  public static Deadline none() {
    return new Deadline(null, Clock.system());
  }

  public static Deadline in(Duration time, Clock clock) {
    return new Deadline(clock.elapsed().plus(time), clock);
  }

  public Deadline earlierBy(Duration time) {
    return new Deadline(end == null ? null : end.minus(time), clock);
  }

  public Duration within(Duration limit) {
    if (end == null) {
      return limit;
    }
    Duration left = end.minus(clock.elapsed());
    Duration atLeast = left.isNegative() ? Duration.ZERO : left;
    return atLeast.compareTo(limit) < 0 ? atLeast : limit;
  }
}
