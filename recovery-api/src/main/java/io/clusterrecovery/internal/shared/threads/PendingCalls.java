package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.Clock;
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

  private record Call(String name, Duration begun) {}

  private PendingCalls() {}

  /** Makes a call. Its name must have no secret. */
  public static <T> T run(String name, Supplier<T> call) {
    long number = COUNT.incrementAndGet();
    OPEN.put(number, new Call(name, Clock.system().elapsed()));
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
    Duration latest = Clock.system().elapsed().minus(age);
    return OPEN.values().stream()
        .filter(call -> call.begun().compareTo(latest) <= 0)
        .max(Comparator.comparing(Call::begun))
        .map(Call::name);
  }
}
