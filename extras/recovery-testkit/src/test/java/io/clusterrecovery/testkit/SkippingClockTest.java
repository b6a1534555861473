package io.clusterrecovery.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SkippingClockTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final SkippingClock clock = new SkippingClock();
  private final List<Duration> done = new ArrayList<>();

  @Test
  void pause_anHour_isOverAtOnceAndHasPassed() throws InterruptedException {
    Duration start = clock.elapsed();
    Instant before = clock.now();
    long real = System.nanoTime();

    clock.pause(HOUR);

    assertThat(Duration.ofNanos(System.nanoTime() - real)).isLessThan(HOUR);
    assertThat(clock.elapsed().minus(start)).isGreaterThanOrEqualTo(HOUR);
    assertThat(clock.now()).isAfterOrEqualTo(before.plus(HOUR));
  }

  @Test
  void pause_workThatIsRepeated_isDoneWhenDueAndCountsOnInTheNextPause() throws Exception {
    Duration start = clock.elapsed();
    Runnable work = () -> done.add(clock.elapsed().minus(start));
    clock.repeat(HOUR.multipliedBy(2), work);

    clock.pause(HOUR.multipliedBy(5));
    assertThat(done).extracting(Duration::toHours).containsExactly(2L, 4L);
    clock.pause(HOUR);
    assertThat(done).extracting(Duration::toHours).containsExactly(2L, 4L, 6L);
    clock.forget(work);
    clock.pause(HOUR.multipliedBy(2));
    assertThat(done).hasSize(3);
  }

  @Test
  void pause_interrupted_throws() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> clock.pause(HOUR)).isInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
  }
}
