package io.clusterrecovery.internal.shared;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The calls for which this process waits now, so that a front end can show them. */
public final class PendingCalls {
  private static final AtomicLong COUNT = new AtomicLong();
  private static final Map<Long, Call> OPEN = new ConcurrentHashMap<>();

  private record Call(String name, long begun) {}

  private PendingCalls() {}

  /** Makes a call. Its name must have no secret. */
  public static <T> T run(String name, Supplier<T> call) {
    long number = COUNT.incrementAndGet();
    OPEN.put(number, new Call(name, System.nanoTime()));
    try {
      return call.get();
    } finally {
      OPEN.remove(number);
    }
  }

  /**
   * {@return the newest call that has taken at least this long} A call inside another one is newer,
   * and says more.
   */
  public static Optional<String> newestOlderThan(Duration age) {
    long latest = System.nanoTime() - age.toNanos();
    return OPEN.values().stream()
        .filter(call -> latest - call.begun() >= 0)
        .max(Comparator.comparingLong(Call::begun))
        .map(Call::name);
  }
}
