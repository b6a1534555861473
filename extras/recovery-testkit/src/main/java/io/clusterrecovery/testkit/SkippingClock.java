package io.clusterrecovery.testkit;

import io.clusterrecovery.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A clock that nobody waits for: time passes as on the machine's own, and each pause is over at
 * once, with the clock put forward by it.
 *
 * <p>An {@link AwsSimulator} and a run that go by the same one keep their delays and limits in
 * proportion: what is pending for a minute is so for sixty looks that are a second apart, which
 * take a moment. Pauses of several threads that overlap pass together. Thread-safe.
 */
public final class SkippingClock implements Clock {
  private final List<Repeated> repeated = new ArrayList<>();
  private Duration skipped = Duration.ZERO;

  /** Work that falls due in the time of pauses too. */
  private static final class Repeated {
    private final Duration every;
    private final Runnable work;
    private Duration due;

    Repeated(Duration every, Runnable work, Duration due) {
      this.every = every;
      this.work = work;
      this.due = due;
    }
  }

  @Override
  public Instant now() {
    return Clock.system().now().plus(skipped());
  }

  @Override
  public Duration elapsed() {
    return Clock.system().elapsed().plus(skipped());
  }

  @Override
  public void pause(Duration time) throws InterruptedException {
    stopIfInterrupted();
    Duration end = skipped().plus(time);
    for (Optional<Runnable> work = dueBy(end); work.isPresent(); work = dueBy(end)) {
      work.get().run();
    }
    skipTo(end);
    stopIfInterrupted();
  }

  /**
   * Repeats some work each time that this much time was skipped.
   *
   * @param every how much time passes between two runs of the work
   * @param work runs in the thread that pauses
   */
  public synchronized void repeat(Duration every, Runnable work) {
    repeated.add(new Repeated(every, work, skipped.plus(every)));
  }

  /** Ends what {@link #repeat} has begun. */
  public synchronized void forget(Runnable work) {
    repeated.removeIf(each -> each.work.equals(work));
  }

  private synchronized Optional<Runnable> dueBy(Duration end) {
    Optional<Repeated> next =
        repeated.stream()
            .filter(each -> each.due.compareTo(end) <= 0)
            .min(Comparator.comparing(each -> each.due));
    next.ifPresent(each -> {
      skipTo(each.due);
      each.due = each.due.plus(each.every);
    });
    return next.map(each -> each.work);
  }

  private synchronized void skipTo(Duration time) {
    skipped = skipped.compareTo(time) < 0 ? time : skipped;
  }

  private synchronized Duration skipped() {
    return skipped;
  }

  private static void stopIfInterrupted() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  /** {@return what it shows} */
  @Override
  public String toString() {
    return "skipping clock at " + now();
  }
}
