package io.clusterrecovery.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Clock;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Polls until a state is there, for at most a limit. */
public final class AwsEventually {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofMillis(400);

  private AwsEventually() {}

  public static <T> T seen(Clock clock, String what, Supplier<T> state, Predicate<T> wanted) {
    Duration end = clock.elapsed().plus(LIMIT);
    T last = state.get();
    while (!wanted.test(last) && clock.elapsed().compareTo(end) < 0) {
      try {
        clock.pause(PACE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting for " + what, e);
      }
      last = state.get();
    }
    assertThat(last).as(what).matches(wanted);
    return last;
  }
}
