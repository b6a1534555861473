package io.clusterrecovery;

import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.shared.plan.WaitWatch;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One wait as it goes on. */
final class Waiting<T> {
  /** A state that has stood for so long is told once more, since it is why the wait is long. */
  static final Duration LASTING = Duration.ofSeconds(20);

  /** A usual start takes less, and so costs no look at its host. */
  private static final Duration WATCH_PACE = Duration.ofSeconds(10);

  private static final String CONTINUES = "The step continues from the current state.";

  private final Optional<WaitWatch> watch = WaitWatch.current();
  private final RunSettings settings;
  private final String step;
  private final Wait wait;
  private final ChangeRecorder changes;
  private final String system;
  private final Duration start;
  private final Duration limit;
  private String seen = "nothing yet";
  private @Nullable Duration againAt;
  private Duration watchAt = WATCH_PACE;
  private Outcome outcome = Outcome.FAILED;

  Waiting(RunSettings settings, String step, Wait wait, ChangeRecorder changes, String system) {
    this.settings = settings;
    this.step = step;
    this.wait = wait;
    this.changes = changes;
    this.system = system;
    this.start = settings.clock().elapsed();
    this.limit = settings.deadline().within(wait.limit());
  }

  T until(Supplier<Poll<T>> probe) {
    settings.tell(new Event.WaitStarted(settings.clock().now(), step, wait.name(), limit));
    try {
      T value = poll(probe);
      outcome = Outcome.DONE;
      return value;
    } finally {
      settings.times().add(system, start, settings.clock().elapsed());
      settings.tell(
          new Event.WaitFinished(
              settings.clock().now(), step, wait.name(), outcome, elapsed(), limit));
    }
  }

  private T poll(Supplier<Poll<T>> probe) {
    while (true) {
      Poll<T> look = probe.get();
      if (look instanceof Poll.Done<T> done) {
        return done.value();
      }
      if (Thread.currentThread().isInterrupted()) {
        throw interrupted(null);
      }
      if (look instanceof Poll.Never<T> never) {
        throw changes.failure(never.code(), never.found(), never.next(), null);
      }
      tellIfNew(((Poll.NotYet<T>) look).seen());
      Duration left = limit.minus(elapsed());
      if (left.isZero() || left.isNegative()) {
        outcome = Outcome.TIMED_OUT;
        throw timedOut();
      }
      if (elapsed().compareTo(watchAt) >= 0) {
        requireHope();
        watchAt = elapsed().plus(WATCH_PACE);
      }
      pause(left.compareTo(wait.every()) < 0 ? left : wait.every());
    }
  }

  private void requireHope() {
    watch
        .flatMap(WaitWatch::findFailure)
        .ifPresent(why -> {
          throw changes.failure(why.code(), why.found(), why.next(), null);
        });
  }

  private RecoveryException timedOut() {
    Optional<Refusal> why = watch.flatMap(WaitWatch::explain);
    String next =
        limit.compareTo(wait.limit()) < 0
            ? why.map(known -> known.next() + " ").orElse("")
                + "The run's deadline has ended this wait, so allow more time. "
                + CONTINUES
            : why.map(Refusal::next)
                .orElse("Find out why this takes so long, then run the step again. " + CONTINUES);
    return changes.timeout(
        wait,
        limit,
        why.map(known -> FailureLines.sentence(seen) + " " + known.found()).orElse(seen),
        next);
  }

  private void tellIfNew(String look) {
    boolean changed = !look.equals(seen);
    if (changed || (againAt != null && elapsed().compareTo(againAt) >= 0)) {
      againAt = changed ? elapsed().plus(LASTING) : null;
      seen = look;
      settings.tell(
          new Event.WaitProgress(
              settings.clock().now(), step, wait.name(), seen, elapsed(), limit));
    }
  }

  private void pause(Duration time) {
    try {
      settings.clock().pause(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted(e);
    }
  }

  private RecoveryException interrupted(@Nullable InterruptedException cause) {
    String found = "The run was interrupted while it waited for: " + wait.name() + ".";
    return changes.failure(Code.INTERRUPTED, found, "Resume the run when you are ready.", cause);
  }

  private Duration elapsed() {
    return settings.clock().elapsed().minus(start);
  }
}
