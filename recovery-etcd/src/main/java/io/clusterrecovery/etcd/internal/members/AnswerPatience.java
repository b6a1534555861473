package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The time that a look gives members to answer. Only a {@link #FULL} look proves anything. */
public enum AnswerPatience {
  /** Each call has its own limit. */
  FULL,
  /** The survivor's etcd has its own limit to tell its state. All else has {@link #MOMENT}. */
  SHORT_WITH_OTHERS,
  /** All have {@link #MOMENT}. */
  SHORT;

  /** A member that runs usually answers within this time. */
  private static final Duration MOMENT = Duration.ofSeconds(1);

  /** {@return how long a port must have been silent, where a proof needs that limit} */
  Duration silence(Duration limit) {
    return this == FULL ? limit : Duration.ZERO;
  }

  AnswerPatience withSurvivor() {
    return this == SHORT ? SHORT : FULL;
  }

  /** {@return the answer, or the given one if it is late} A late call ends at its own limit. */
  <T> T ask(Supplier<T> call, T silent) {
    return this == FULL
        ? call.get()
        : Concurrently.join(
            Concurrently.start(call)
                .completeOnTimeout(silent, MOMENT.toMillis(), TimeUnit.MILLISECONDS));
  }
}
