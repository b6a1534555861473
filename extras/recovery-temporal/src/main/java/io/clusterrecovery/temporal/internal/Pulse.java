package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells Temporal that this worker lives. A worker that is silent for {@link #SILENCE} has died, and
 * another one does its work.
 */
final class Pulse {
  static final Duration SILENCE = Duration.ofSeconds(30);
  static final Duration EVERY = Duration.ofSeconds(5);

  private Pulse() {}

  /** {@return what the work gives} Temporal hears what is being done until then. */
  static <T> T during(String what, Supplier<T> work) {
    ActivityExecutionContext context = Activity.getExecutionContext();
    ScheduledExecutorService beat =
        Executors.newSingleThreadScheduledExecutor(
            DaemonThreads.named("pulse of " + context.getInfo().getWorkflowId()));
    ScheduledFuture<?> beats =
        beat.scheduleAtFixedRate(
            () -> context.heartbeat(what), 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return work.get();
    } finally {
      beats.cancel(false);
      beat.shutdown();
    }
  }
}
