package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Does a few things at the same time, each on a thread that ends with it. */
public final class Concurrently {
  /** Each thread that works, with the thread that has started it. */
  private static final Map<Thread, Thread> STARTERS = new ConcurrentHashMap<>();

  private Concurrently() {}

  public static <T, R> List<R> map(List<T> things, Function<T, R> each) {
    List<CompletableFuture<R>> started =
        things.stream().map(t -> start(() -> each.apply(t))).toList();
    return started.stream().map(Concurrently::join).toList();
  }

  public static <R> CompletableFuture<R> start(Supplier<R> work) {
    return CompletableFuture.supplyAsync(work, Concurrently::startThread);
  }

  /** Starts the work, and returns a supplier that {@linkplain #join joins} it. */
  public static <R> Supplier<R> supply(Supplier<R> work) {
    CompletableFuture<R> started = start(work);
    return () -> join(started);
  }

  private static void startThread(Runnable work) {
    Runnable forgotten =
        () -> {
          try {
            work.run();
          } finally {
            STARTERS.remove(Thread.currentThread());
          }
        };
    Thread thread = DaemonThreads.named("recovery-look").newThread(forgotten);
    STARTERS.put(thread, Thread.currentThread());
    thread.start();
  }

  /**
   * Gives what the work gave, or throws what it threw. An interrupt ends the wait, and is passed to
   * all work that this thread has started.
   */
  public static <R> R join(CompletableFuture<R> started) {
    try {
      return started.get();
    } catch (ExecutionException e) {
      throw Causes.unchecked(e.getCause());
    } catch (InterruptedException e) {
      interruptStarted();
      throw interrupted(e);
    }
  }

  /** Interrupts all work that this thread has started. Cancelling its future would not. */
  public static void interruptStarted() {
    STARTERS.forEach((thread, starter) -> {
      if (starter.equals(Thread.currentThread())) {
        thread.interrupt();
      }
    });
  }

  /** {@return the refusal for a wait that was interrupted} Sets the thread's flag again. */
  public static RefusedException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return Refusals.refused(
        Code.INTERRUPTED,
        "The thread was interrupted while it waited for hosts or members.",
        "Start again when you are ready.",
        cause);
  }
}
