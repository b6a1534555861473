package io.clusterrecovery.testkit.internal.machine;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Runs pieces of work beside each other, each in a thread of its own, and waits for all. */
public final class Parallel {
  private static final Executor THREADS = DaemonThreads.perTask("lab");

  private Parallel() {}

  public static CompletableFuture<Void> start(Runnable work) {
    return CompletableFuture.runAsync(work, THREADS);
  }

  public static void all(Runnable... works) {
    all(List.of(works));
  }

  public static void all(List<? extends Runnable> works) {
    List<CompletableFuture<Void>> started = new ArrayList<>();
    works.forEach(work -> started.add(start(work)));
    CompletableFuture.allOf(started.toArray(CompletableFuture[]::new))
        .handle((nothing, failure) -> true)
        .join();
    started.forEach(Parallel::join);
  }

  public static void join(CompletableFuture<Void> started) {
    try {
      started.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException known) {
        throw known;
      }
      throw e;
    }
  }
}
