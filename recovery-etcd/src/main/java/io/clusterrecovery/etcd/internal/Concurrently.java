package io.clusterrecovery.etcd.internal;

import io.clusterrecovery.internal.shared.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Does a few things at the same time, each on a thread that ends with it. */
public final class Concurrently {
  private Concurrently() {}

  public static <T, R> List<R> map(List<T> things, Function<T, R> each) {
    List<CompletableFuture<R>> started =
        things.stream().map(t -> start(() -> each.apply(t))).toList();
    return started.stream().map(Concurrently::join).toList();
  }

  public static <R> CompletableFuture<R> start(Supplier<R> work) {
    return CompletableFuture.supplyAsync(work, DaemonThreads.perTask("recovery-etcd-look"));
  }

  /** Gives what the work gave, or throws what it threw. */
  public static <R> R join(CompletableFuture<R> started) {
    try {
      return started.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
