package io.clusterrecovery;

import io.clusterrecovery.internal.shared.threads.SystemClock;
import java.time.Duration;
import java.time.Instant;

/**
 * The clock of an operation. Callers pass it in, so a test can control how fast time passes.
 *
 * <p>Use {@link #now()} for time stamps that people read, and {@link #elapsed()} for durations and
 * limits: somebody may correct the wall clock during a recovery. Implementations are thread-safe.
 */
public interface Clock {

  /** {@return the wall time, for stamps} */
  Instant now();

  /** {@return monotonic time since an arbitrary origin, for durations and limits} */
  Duration elapsed();

  /**
   * Waits for the given time.
   *
   * @param time the time to wait; zero or less returns at once
   * @throws InterruptedException if the thread is interrupted before or during the pause
   */
  void pause(Duration time) throws InterruptedException;

  /** {@return the clock of this machine} */
  static Clock system() {
    return SystemClock.INSTANCE;
  }
}
