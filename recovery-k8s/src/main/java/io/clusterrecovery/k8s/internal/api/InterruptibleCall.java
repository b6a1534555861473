package io.clusterrecovery.k8s.internal.api;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import okhttp3.Call;

/**
 * Makes an HTTP call that an interrupt ends. A thread that reads a socket does not notice an
 * interrupt, and OkHttp's own threads would keep the caller's program alive for a minute.
 */
final class InterruptibleCall {
  private InterruptibleCall() {}

  /**
   * {@return the result of the work}
   *
   * @param work executes the call and reads its answer
   */
  static <T> T run(Call call, Callable<T> work) throws IOException {
    FutureTask<T> task = new FutureTask<>(work);
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      DaemonThreads.start("kubernetes-call", task);
      return task.get();
    } catch (InterruptedException e) {
      call.cancel();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
    }
  }
}
