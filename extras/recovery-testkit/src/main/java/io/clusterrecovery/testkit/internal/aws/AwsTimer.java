package io.clusterrecovery.testkit.internal.aws;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.testkit.SkippingClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The simulator's time, and its own work that is repeated; a round that fails is logged and the
 * next one comes.
 */
public final class AwsTimer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AwsTimer.class);

  private final Optional<SkippingClock> skipping;
  private final Clock clock;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(2, DaemonThreads.named("aws-timer"));
  private final List<Future<?>> repeated = new CopyOnWriteArrayList<>();
  private final List<Runnable> skipped = new CopyOnWriteArrayList<>();

  public AwsTimer(Optional<SkippingClock> skipping) {
    this.skipping = skipping;
    this.clock = skipping.<Clock>map(each -> each).orElse(Clock.system());
  }

  public long nanoTime() {
    return clock.elapsed().toNanos();
  }

  public void repeat(String what, Duration pause, Runnable work) {
    Runnable guarded =
        () -> {
          try {
            work.run();
          } catch (RuntimeException e) {
            LOG.warn(what + " failed, and is tried again", e);
          }
        };
    long millis = pause.toMillis();
    repeated.add(threads.scheduleWithFixedDelay(guarded, millis, millis, TimeUnit.MILLISECONDS));
    skipped.add(guarded);
    skipping.ifPresent(each -> each.repeat(pause, guarded));
  }

  @Override
  public void close() {
    skipping.ifPresent(each -> skipped.forEach(each::forget));
    repeated.forEach(work -> work.cancel(true));
    threads.shutdownNow();
  }
}
