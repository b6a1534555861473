package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.settings.Limits;
import java.time.Duration;

/**
 * A wait with a name, a limit, and the time between two looks.
 *
 * @param name the expected state, as messages show it
 * @param limit the longest time to wait, more than zero; a run's deadline may shorten it
 * @param every the time between two looks, more than zero
 */
public record Wait(String name, Duration limit, Duration every) {
  private static final Duration DEFAULT_PACE = Duration.ofMillis(500);

  /** Checks the bounds. */
  public Wait {
    requireNonNull(name, "name");
    Limits.positive("limit", limit);
    Limits.positive("every", every);
  }

  /** {@return a wait that looks every 500 ms} */
  public static Wait named(String name, Duration limit) {
    return new Wait(name, limit, DEFAULT_PACE);
  }

  /** {@return this wait with another time between two looks} */
  public Wait every(Duration pace) {
    return new Wait(name, limit, pace);
  }
}
