package io.clusterrecovery.k8s.internal.openshift;

import io.clusterrecovery.Clock;
import java.time.Duration;

/** Detects a stall: an observed state that has not changed for longer than a limit. */
public final class StallDetector {
  private final Clock clock;
  private final Duration limit;
  private String last = "";
  private Duration since;

  public StallDetector(Clock clock, Duration limit) {
    this.clock = clock;
    this.limit = limit;
    this.since = clock.elapsed();
  }

  Duration limit() {
    return limit;
  }

  /** {@return whether it has looked like this since the limit} */
  public boolean since(String look) {
    if (!look.equals(last)) {
      last = look;
      since = clock.elapsed();
    }
    return clock.elapsed().minus(since).compareTo(limit) >= 0;
  }
}
