package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.failure.Causes;
import java.io.InterruptedIOException;
import java.util.function.Supplier;

/**
 * Tells a caller whether a call of its work has timed out. A refusal does not show that: a planner
 * refuses a late answer as it refuses a closed port.
 */
public final class TimeOuts {
  private static final ThreadLocal<TimeOuts> CURRENT = new InheritableThreadLocal<>();

  private volatile boolean seen;

  /**
   * Does the work, and watches it and its threads. An inner watch keeps its time-outs to itself.
   */
  public <T> T watch(Supplier<T> work) {
    TimeOuts outer = CURRENT.get();
    CURRENT.set(this);
    try {
      return work.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  public boolean wereSeen() {
    return seen;
  }

  /** Reports a time-out of this thread's work. */
  public static void report() {
    TimeOuts watching = CURRENT.get();
    if (watching != null) {
      watching.seen = true;
    }
  }

  /** Reports a failure if it is a time-out. */
  public static void reportIfOne(Throwable failure) {
    if (Causes.chain(failure).anyMatch(TimeOuts::isOne)) {
      report();
    }
  }

  /** The time-outs of the JDK, Netty and the AWS SDK have no common type. */
  private static boolean isOne(Throwable failure) {
    return failure instanceof TimedOutException
        || failure instanceof InterruptedIOException
        || failure.getClass().getName().endsWith("TimeoutException");
  }
}
