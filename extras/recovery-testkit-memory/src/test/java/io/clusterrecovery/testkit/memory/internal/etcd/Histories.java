package io.clusterrecovery.testkit.memory.internal.etcd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs many histories, on all processors, until one fails. */
final class Histories {
  /** Journals are forced to disk line by line, which takes no time in memory. */
  private static final Path MEMORY = Path.of("/dev/shm");

  private final LongFunction<World> history;
  private final AtomicLong next;
  private final AtomicLong done = new AtomicLong();
  private final AtomicReference<Failed> failed = new AtomicReference<>();

  /**
   * Histories that were not run yet.
   *
   * @param first the seed of the first; each later one has the next number
   * @param without the rules of the SDK that they take out
   */
  Histories(long first, Set<Rule> without) {
    this(first, seed -> one(seed, without));
  }

  /** Histories of another kind, each of which a number gives. */
  Histories(long first, LongFunction<World> history) {
    this.next = new AtomicLong(first);
    this.history = history;
  }

  /** A history that has violated something, with all that happened in it. */
  record Failed(long seed, List<String> violations, List<String> told) {
    @Override
    public String toString() {
      return "history %d: %s. To run it again: -Dhistory=%d%n%s"
          .formatted(seed, String.join("; ", violations), seed, String.join("\n", told));
    }
  }

  /** {@return the first that fails of so many, or of those that fit into that time} */
  Optional<Failed> run(long most, Duration time) {
    long last = next.get() + most;
    long end = System.nanoTime() + time.toNanos();
    List<CompletableFuture<Void>> workers =
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
            .mapToObj(worker -> CompletableFuture.runAsync(() -> work(last, end), Histories::start))
            .toList();
    workers.forEach(CompletableFuture::join);
    return Optional.ofNullable(failed.get());
  }

  long done() {
    return done.get();
  }

  private static void start(Runnable work) {
    new Thread(work, "histories").start();
  }

  private void work(long last, long end) {
    while (failed.get() == null && System.nanoTime() < end) {
      long seed = next.getAndIncrement();
      if (seed >= last) {
        return;
      }
      World world = history.apply(seed);
      if (!world.violations().isEmpty()) {
        failed.compareAndSet(null, new Failed(seed, world.violations(), world.told()));
      }
      done.incrementAndGet();
    }
  }

  /** {@return the world after that history} */
  static World one(long seed, Set<Rule> without) {
    History history = new History(seed, without);
    inFolder(history::run);
    return history.world();
  }

  /** Work with files. */
  interface InFolder {
    void run(Path folder) throws IOException;
  }

  static void inFolder(InFolder history) {
    try {
      Path folder =
          Files.isWritable(MEMORY)
              ? Files.createTempDirectory(MEMORY, "history")
              : Files.createTempDirectory("history");
      try {
        history.run(folder);
      } finally {
        delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) throws IOException {
    List<Path> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(all::add);
    }
    for (Path path : all) {
      Files.delete(path);
    }
  }
}
