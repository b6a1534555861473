package io.clusterrecovery.drill.faults;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The waits of the drill of faults. */
final class Waits {
  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final Duration PACE = Duration.ofMillis(500);

  private Waits() {}

  /** {@return the failure at which the wait gave up; empty as soon as there is none} */
  static <T> Optional<T> awaitSuccess(
      String name, Supplier<Optional<T>> test, Predicate<T> giveUp) {
    return RunContext.builder()
        .listener(EventListener.NONE)
        .build()
        .await(
            Wait.named(name, LONGEST).every(PACE),
            () -> {
              Optional<T> failure = test.get();
              return failure.isEmpty() || giveUp.test(failure.get())
                  ? Poll.done(failure)
                  : Poll.notYet(failure.get().toString());
            });
  }

  static void awaitTime(String name, Instant time) {
    Await.until(name, LONGEST, () -> Instant.now().isAfter(time));
  }
}
