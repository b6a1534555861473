package io.clusterrecovery;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** The looks of {@link RunContext#lookBetweenSteps} that have not seen their goal. Thread-safe. */
final class BetweenStepsObserver {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private record Pending(String step, Predicate<RunContext> isDone) {}

  private final Queue<Pending> looks = new ConcurrentLinkedQueue<>();

  void add(String step, Predicate<RunContext> isDone) {
    looks.add(new Pending(step, isDone));
  }

  void takeAll(RunSettings run) {
    looks.removeIf(look -> take(look, run));
  }

  private static boolean take(Pending look, RunSettings run) {
    try {
      return look.isDone().test(RunContext.of(run.briefly(LIMIT)).forStep(look.step()));
    } catch (RuntimeException e) {
      // The step that needs the result asks for itself, and reports a failure that lasts.
      LoggerFactory.getLogger(RunContext.class).debug("a look of '{}' has failed", look.step(), e);
      return true;
    }
  }
}
