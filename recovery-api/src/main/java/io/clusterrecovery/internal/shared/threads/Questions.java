package io.clusterrecovery.internal.shared.threads;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets one login at a time ask the person at the terminal. A process has one terminal, so this
 * state is global.
 */
public final class Questions {
  private static final ReentrantLock TURN = new ReentrantLock(true);
  private static final AtomicLong ENDED = new AtomicLong();
  private static volatile Owner owner = () -> () -> {};

  /** A front end that reads the terminal while the SDK works. */
  public interface Owner {
    /** Stops reading, and returns the action that resumes it. */
    Runnable lend() throws InterruptedException;
  }

  /** Work that may read the terminal. It must have a limit. */
  public interface Dialog<T> {
    T run() throws InterruptedException;
  }

  private Questions() {}

  public static void setOwner(Owner frontEnd) {
    owner = frontEnd;
  }

  /** {@return whether a dialog has the terminal now} */
  public static boolean isAsking() {
    return TURN.isLocked();
  }

  /** Runs a dialog, after the earlier ones have ended. */
  public static <T> T ask(Dialog<T> dialog) throws InterruptedException {
    TURN.lockInterruptibly();
    try {
      Runnable giveBack = owner.lend();
      try {
        return dialog.run();
      } finally {
        giveBack.run();
      }
    } finally {
      ENDED.incrementAndGet();
      TURN.unlock();
    }
  }

  /**
   * Waits until work that logs in has ended, or for the limit. The limit begins again after a
   * dialog, so that a host does not seem silent while a person types its code.
   */
  public static void await(CompletableFuture<?> work, Duration limit) {
    long before;
    do {
      before = ENDED.get();
      Concurrently.join(
          work.thenApply(any -> true)
              .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS));
    } while (!work.isDone() && (isAsking() || ENDED.get() != before));
  }
}
