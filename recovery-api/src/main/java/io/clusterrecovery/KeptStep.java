package io.clusterrecovery;

import io.clusterrecovery.internal.plan.PlanMaker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first step of a runbook, whose preparation for the plan is kept for the run. Not thread-safe.
 */
final class KeptStep<R> implements AutoCloseable {
  /**
   * Enough to plan the other steps, and to compare the plans. An older preparation is made again.
   */
  static final Duration FRESH = Duration.ofSeconds(10);

  private final RunbookStep<R> step;
  private final RecoveryStep<R> built;
  private final RunContext context;
  private @Nullable Preparation<R> look;

  private record Preparation<R>(Prepared<R> prepared, Duration elapsed, Instant at) {}

  KeptStep(RunbookStep<R> step, RunSettings planning) {
    this.step = step;
    this.built = step.build().apply(new Results());
    this.context = RunContext.of(planning).forStep(step.ref().name());
  }

  /** {@return whether a step can be kept} An optional one is planned again in its turn. */
  static boolean canKeep(RunbookStep<?> step) {
    return step.scope() == null && step.onFailure() == OnFailure.STOP;
  }

  boolean is(RunbookStep<?> other) {
    return step.ref().equals(other.ref());
  }

  RunbookPlan.Ahead planAhead(String person) {
    Prepared<R> prepared = PlanOrRefusal.of(built, context);
    look = new Preparation<>(prepared, context.clock().elapsed(), context.clock().now());
    return new RunbookPlan.Ahead(
        step.ref().name(),
        PlanMaker.named(context.withUnwritable(context.withLocks(prepared, built).plan()), person),
        List.of());
  }

  /** Both clocks count, because the elapsed time stands still while a laptop sleeps. */
  boolean isFresh() {
    return look != null
        && context.clock().elapsed().minus(look.elapsed()).compareTo(FRESH) <= 0
        && Duration.between(look.at(), context.clock().now()).abs().compareTo(FRESH) <= 0;
  }

  /** Carries the step out. It reads the locks again in any case. */
  Outcome run(RunSettings run, Results results) {
    if (!isFresh()) {
      close();
      return step.run(RunContext.of(run).forStep(step.ref().name()), results);
    }
    try {
      context.continueAs(run);
      return step.perform(
          context.withLocks(Objects.requireNonNull(look).prepared(), built), context, results);
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    look = null;
    context.release();
  }
}
