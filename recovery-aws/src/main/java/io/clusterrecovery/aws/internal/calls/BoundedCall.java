package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;

/**
 * Calls that end at their limit whatever the client does: the SDK's own limit interrupts its
 * thread, which an HTTP client that sits in a blocking read does not notice.
 *
 * <p>Its threads end by themselves once no call has needed them for a second.
 */
public final class BoundedCall {
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          DaemonThreads.named("aws-call"));

  public <T> T within(Duration limit, Supplier<T> call) {
    Future<T> task = threads.submit(call::get);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      throw AbortedException.create("interrupted while waiting for AWS", e);
    } catch (TimeoutException e) {
      task.cancel(true);
      throw ApiCallTimeoutException.create(limit.toMillis());
    } catch (ExecutionException e) {
      LibraryConflicts.rethrow(e);
      throw asThrown(e);
    }
  }

  /** Where credentials fail, the SDK throws some of Java's own exceptions. */
  private static RuntimeException asThrown(ExecutionException e) {
    Throwable cause = e.getCause();
    boolean javas =
        cause instanceof IllegalStateException
            || cause instanceof IllegalArgumentException
            || cause instanceof UncheckedIOException;
    return cause instanceof RuntimeException thrown && !javas
        ? thrown
        : SdkClientException.create(FailureText.of(cause), cause);
  }
}
