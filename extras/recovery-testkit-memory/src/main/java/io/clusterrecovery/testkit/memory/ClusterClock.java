package io.clusterrecovery.testkit.memory;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.threads.DefaultClock;
import io.clusterrecovery.testkit.SkippingClock;
import java.time.Duration;
import java.time.Instant;

/**
 * Skips each pause, and makes it a second at least. The wait for certificate requests pauses for a
 * millisecond and spends its time in a watch, which ends at once in memory. Each part of the model
 * reads this clock, and so gives it to a calling operation that has none.
 */
final class ClusterClock implements Clock {
  private static final Duration SHORTEST = Duration.ofSeconds(1);

  private final SkippingClock clock = new SkippingClock();

  @Override
  public Instant now() {
    DefaultClock.follow(this, clock.elapsed());
    return clock.now();
  }

  @Override
  public Duration elapsed() {
    DefaultClock.follow(this, clock.elapsed());
    return clock.elapsed();
  }

  @Override
  public void pause(Duration time) throws InterruptedException {
    boolean brief = time.compareTo(Duration.ZERO) > 0 && time.compareTo(SHORTEST) < 0;
    clock.pause(brief ? SHORTEST : time);
  }

  /** Lets time pass, also in a thread that was interrupted. */
  void skip(Duration time) {
    boolean interrupted = Thread.interrupted();
    try {
      clock.pause(time);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String toString() {
    return clock.toString();
  }
}
