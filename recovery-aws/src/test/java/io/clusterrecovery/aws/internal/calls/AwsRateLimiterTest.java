package io.clusterrecovery.aws.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RunContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.exception.AbortedException;

class AwsRateLimiterTest {
  private final List<Duration> pauses = new ArrayList<>();

  @Test
  void take_callsInARow_queueBehindEachOther() {
    AwsRateLimiter rateLimiter = AwsRateLimiter.ofRoute53();
    RunContext run = RunContext.builder().clock(new Recording()).build();

    for (int i = 0; i < 40; i++) {
      rateLimiter.take(run);
    }

    // No time passes by this clock, so each call is let in 340 ms after the one before it.
    assertThat(pauses)
        .hasSize(39)
        .startsWith(Duration.ofMillis(340))
        .endsWith(Duration.ofMillis(13_260));
  }

  @Test
  void take_byAnotherClock_beginsAnew() {
    AwsRateLimiter rateLimiter = AwsRateLimiter.ofRoute53();
    rateLimiter.take(RunContext.standalone());

    rateLimiter.take(RunContext.builder().clock(new Recording()).build());

    assertThat(pauses).isEmpty();
  }

  @Test
  void take_interrupted_isAbortedWithTheFlagSet() {
    AwsRateLimiter rateLimiter = AwsRateLimiter.ofRoute53();
    RunContext run = RunContext.standalone();
    rateLimiter.take(run);
    Thread.currentThread().interrupt();

    assertThatThrownBy(
            () -> {
              rateLimiter.take(run);
              rateLimiter.take(run);
            })
        .isInstanceOf(AbortedException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  private final class Recording implements Clock {
    @Override
    public Instant now() {
      return Instant.EPOCH;
    }

    @Override
    public Duration elapsed() {
      return Duration.ZERO;
    }

    @Override
    public void pause(Duration time) {
      pauses.add(time);
    }
  }
}
