package io.clusterrecovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.internal.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Plans several steps at the same time, each on its own thread. */
final class ConcurrentPlans implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final RunContext run;
  private final ExecutorService threads;
  private final List<RecoveryStep<?>> steps;
  private final List<Future<Plan>> plans = new ArrayList<>();

  private ConcurrentPlans(List<RecoveryStep<?>> steps, RunContext run) {
    this.steps = steps;
    this.run = run;
    this.threads =
        Executors.newFixedThreadPool(Math.max(1, steps.size()), DaemonThreads.named("look"));
  }

  /** Begins to look at these. */
  static ConcurrentPlans at(List<RecoveryStep<?>> steps, RunContext run) {
    ConcurrentPlans looks = new ConcurrentPlans(steps, run);
    for (RecoveryStep<?> step : steps) {
      RunContext own = run.forStep("look: " + step.operation());
      looks.plans.add(CompletableFuture.supplyAsync(() -> own.plan(step), looks.threads));
    }
    looks.threads.shutdown();
    return looks;
  }

  /** The plans, in the order of the steps; a look that does not end is a refusal. */
  List<Plan> plans() {
    List<Plan> ended = new ArrayList<>();
    for (int i = 0; i < plans.size(); i++) {
      ended.add(awaited(steps.get(i), plans.get(i)));
    }
    return ended;
  }

  private Plan awaited(RecoveryStep<?> step, Future<Plan> plan) {
    Duration limit = run.within(LIMIT);
    try {
      return plan.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return late(step, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw refused(
          Code.INTERRUPTED,
          "The thread was interrupted while it checked '" + step.operation() + "'.",
          "Start again when you are ready.",
          e);
    } catch (ExecutionException e) {
      throw Causes.unchecked(e.getCause());
    }
  }

  private static Plan late(RecoveryStep<?> step, Duration limit) {
    return Plan.of(step.operation(), "target not known yet")
        .refuse(
            Code.WAIT_TIMED_OUT,
            "The check of '%s' did not end within %s."
                .formatted(step.operation(), Durations.words(limit)),
            "Find out which host or API does not answer, then try again.")
        .build();
  }

  /** Whoever still looks is interrupted. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
