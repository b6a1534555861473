package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What the command says last if a signal, such as that of Ctrl-C, ends its process. */
final class Interruption {
  private static final AtomicReference<Runnable> WORDS = new AtomicReference<>(() -> {});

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
}
