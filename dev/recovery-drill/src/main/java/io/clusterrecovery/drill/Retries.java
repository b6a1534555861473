package io.clusterrecovery.drill;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;
import java.util.function.Supplier;

/** The drill's waits for a tool that fails while the lab is not ready. */
public final class Retries {
  private Retries() {}

  /** {@return the result of the first attempt that does not throw} */
  public static <T> T repeat(String name, Duration limit, Supplier<T> attempt) {
    return RunContext.builder()
        .listener(EventListener.NONE)
        .build()
        .await(
            Wait.named(name, limit),
            () -> {
              try {
                return Poll.done(attempt.get());
              } catch (RuntimeException e) {
                return Poll.notYet(FailureText.of(e));
              }
            });
  }
}
