package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * The clock of a context whose caller has chosen none. It is the system's clock, until an operation
 * calls the cluster in memory, which has its own time and skips each pause. Thread-safe.
 */
public final class DefaultClock implements Clock {
  private static final ThreadLocal<Clock> IN_USE = new InheritableThreadLocal<>();

  /** The offset keeps the elapsed time steady across the change of the clock. */
  private record Source(Clock clock, Duration offset) {}

  private volatile Source source = new Source(Clock.system(), Duration.ZERO);

  /** Does the work of an operation that has this clock. */
  public static <T> T during(Clock clock, Supplier<T> work) {
    Clock outer = IN_USE.get();
    IN_USE.set(clock);
    try {
      return work.get();
    } finally {
      IN_USE.set(outer);
    }
  }

  /** Gives a simulation's clock to the operation of the calling thread, unless that has its own. */
  public static void follow(Clock simulated, Duration itsElapsed) {
    if (IN_USE.get() instanceof DefaultClock own && !own.source.clock().equals(simulated)) {
      own.source = new Source(simulated, own.elapsed().minus(itsElapsed));
    }
  }

  /** {@return the clock that gives this one its time} Several contexts can share that. */
  public static Clock sourceOf(Clock clock) {
    return clock instanceof DefaultClock own ? own.source.clock() : clock;
  }

  @Override
  public Instant now() {
    return source.clock().now();
  }

  @Override
  public Duration elapsed() {
    Source now = source;
    return now.clock().elapsed().plus(now.offset());
  }

  @Override
  public void pause(Duration time) throws InterruptedException {
    source.clock().pause(time);
  }

  @Override
  public String toString() {
    return source.clock().toString();
  }
}
