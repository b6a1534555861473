package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Prints the command's last words if a signal, such as that of Ctrl-C, ends its process. */
final class Interruption {
  private static final AtomicReference<Runnable> WORDS = new AtomicReference<>(() -> {});

  private static final Duration CLEANING_UP = Duration.ofSeconds(10);
  static final int INTERRUPTED = 130;

  private Interruption() {}

  /** Makes this process say the words of the work that a signal interrupts. */
  static void install() {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> requireNonNull(WORDS.get()).run(), "interruption"));
  }

  /** Does some work. Until it ends, these words replace those of the work around it. */
  static <T> T telling(Runnable words, Supplier<T> work) {
    Runnable outer = WORDS.getAndSet(words);
    try {
      return work.get();
    } finally {
      WORDS.set(outer);
    }
  }

  /** Does some work. Until it ends, a signal runs this action before the words around it. */
  static <T> T doingFirst(Runnable action, Supplier<T> work) {
    Runnable outer = requireNonNull(WORDS.get());
    return telling(
        () -> {
          action.run();
          outer.run();
        },
        work);
  }

  /**
   * Does some work that cleans up after itself. A signal interrupts the work, waits a moment for
   * its end, and then says the words.
   *
   * @return the work's exit status
   */
  static int cleaningUp(Runnable words, Supplier<Integer> work) {
    Thread worker = Thread.currentThread();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    AtomicBoolean signalled = new AtomicBoolean();
    Runnable stop =
        () -> {
          signalled.set(true);
          worker.interrupt();
          ended.completeOnTimeout(false, CLEANING_UP.toSeconds(), TimeUnit.SECONDS).join();
          words.run();
        };
    try {
      return telling(stop, work);
    } catch (RuntimeException e) {
      if (signalled.get()) {
        return INTERRUPTED;
      }
      throw e;
    } finally {
      ended.complete(true);
    }
  }
}
