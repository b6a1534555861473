package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.report.ProgressCollector;
import io.clusterrecovery.internal.shared.failure.Causes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A {@link Runbook} that runs in its own thread, after {@link Runbook#start()}. Thread-safe.
 *
 * <p>The thread keeps the process alive until the run has ended, so that a recovery does not stop
 * halfway.
 *
 * @param <R> the result
 */
public final class Running<R> {
  private final ProgressCollector progress;
  private final CompletableFuture<R> result = new CompletableFuture<>();
  private final Thread thread;

  private Running(String name, ProgressCollector progress, Supplier<R> run) {
    this.progress = progress;
    this.thread = new Thread(() -> complete(run), "run of " + name);
  }

  static <R> Running<R> start(String name, ProgressCollector progress, Supplier<R> run) {
    Running<R> running = new Running<>(name, progress, run);
    running.thread.start();
    return running;
  }

  private void complete(Supplier<R> run) {
    try {
      result.complete(run.get());
    } catch (Throwable t) {
      result.completeExceptionally(t);
    }
  }

  /** {@return the current progress} */
  public Progress progress() {
    return progress.progress(result.isDone());
  }

  /** {@return whether the run has ended, with or without success} */
  public boolean ended() {
    return result.isDone();
  }

  /**
   * Waits until the run has ended. The run's own deadline limits the time.
   *
   * @return the result
   * @throws RefusedException if the run could not start
   * @throws InterruptedException if the waiting thread is interrupted; the run continues
   */
  public R await() throws InterruptedException {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw Causes.unchecked(e.getCause());
    }
  }

  /**
   * Waits until the run has ended, but not longer than the limit.
   *
   * @param limit the longest time to wait, zero or more
   * @return the result, or empty if the run continues
   * @throws RefusedException if the run could not start
   * @throws InterruptedException if the waiting thread is interrupted; the run continues
   */
  public Optional<R> await(Duration limit) throws InterruptedException {
    requireNonNull(limit, "limit");
    try {
      return Optional.of(result.get(limit.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      throw Causes.unchecked(e.getCause());
    }
  }

  /**
   * Stops the run: a wait or a call ends within a second. A command that changes a host runs on
   * there, and that host stays locked. The run ends with {@link Code#INTERRUPTED} in its report,
   * and can be resumed. A second call changes nothing.
   */
  public void cancel() {
    thread.interrupt();
  }

  @Override
  public String toString() {
    return progress().toString();
  }
}
