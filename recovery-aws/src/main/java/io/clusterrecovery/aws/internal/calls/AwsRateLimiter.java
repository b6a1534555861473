package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.threads.DefaultClock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.AbortedException;

/**
 * Keeps calls below the account's rate limit, by the clock of its run. Other clients and programs
 * share that limit, so AWS may still throttle a call. Thread-safe.
 */
public final class AwsRateLimiter {
  private final Duration apart;
  private @Nullable Clock clock;
  private Duration next = Duration.ZERO;

  private AwsRateLimiter(Duration apart) {
    this.apart = apart;
  }

  /**
   * One call each 340 ms. Each call asks for its turn after the one before it was answered, so that
   * four turns lie between the first and the sixth to arrive, however late the first one does. So
   * never more than the five arrive in a second that Route 53 allows an account.
   */
  public static AwsRateLimiter ofRoute53() {
    return new AwsRateLimiter(Duration.ofMillis(340));
  }

  /**
   * Ten calls a second: what ELB allows an account in a region for long, after 40 at once (ELB User
   * Guide, "Request throttling", read 2026).
   */
  static AwsRateLimiter ofBalancing() {
    return new AwsRateLimiter(Duration.ofMillis(100));
  }

  /**
   * Ten calls a second: half of what EC2 allows an account in a region for calls that only read
   * (EC2 Developer Guide, "Request throttling", read 2026).
   */
  static AwsRateLimiter ofInstances() {
    return new AwsRateLimiter(Duration.ofMillis(100));
  }

  /** Lets the time pass until the next call may be made. */
  void take(RunContext run) {
    Duration wait = turn(DefaultClock.sourceOf(run.clock()));
    if (wait.isZero()) {
      return;
    }
    try {
      run.clock().pause(wait);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw AbortedException.create("interrupted before a call to AWS", e);
    }
  }

  // Each clock counts from a beginning of its own, so that turns of one say nothing to another.
  private synchronized Duration turn(Clock clock) {
    Duration now = clock.elapsed();
    Duration turn = clock.equals(this.clock) && next.compareTo(now) > 0 ? next : now;
    this.clock = clock;
    this.next = turn.plus(apart);
    return turn.minus(now);
  }
}
