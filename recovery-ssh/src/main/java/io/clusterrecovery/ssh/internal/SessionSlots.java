package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/** Limits the commands that run over one connection at a time. Thread-safe. */
public final class SessionSlots {
  /**
   * OpenSSH's server refuses the eleventh session of a connection, and counts one that has just
   * ended until its next look around.
   */
  private static final int MOST = 5;

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
  private static final Duration TURN_LIMIT = Duration.ofMinutes(5);

  private final Semaphore free = new Semaphore(MOST, true);
  private final Semaphore ends = new Semaphore(0, true);
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger waiting = new AtomicInteger();
  private final Queue<Runnable> offered = new ConcurrentLinkedQueue<>();
  private final Failures failures;
  private volatile boolean scarce;

  public SessionSlots(Failures failures) {
    this.failures = failures;
  }

  /**
   * Opens a session. Tries again while the server refuses, because its {@code MaxSessions} can be
   * low.
   *
   * @param limit how long the server may refuse while no other command runs
   * @param attempt takes the action that gives the slot back; returns nothing if the server refuses
   * @return nothing if the server has refused to the end
   */
  public <T> Optional<T> open(Duration limit, Function<Runnable, Optional<T>> attempt) {
    try {
      take();
      Optional<T> opened = Optional.empty();
      try {
        AtomicBoolean given = new AtomicBoolean();
        opened = repeat(limit, () -> attempt.apply(() -> giveBack(given)));
        return opened;
      } finally {
        if (opened.isPresent()) {
          running.incrementAndGet();
        } else {
          free.release();
        }
      }
    } catch (InterruptedException e) {
      throw failures.interrupted("waiting for other commands", "nothing", e);
    }
  }

  /** {@return whether the server has ever refused a session} */
  public boolean areScarce() {
    return scarce;
  }

  /** Offers an idle session. The action ends it, and is run as soon as a command waits. */
  public void offer(Runnable end) {
    offered.add(end);
    if (waiting.get() > 0) {
      endOneIdle();
    }
  }

  /** Takes an offer back. Its action may still be run once. */
  public void withdraw(Runnable end) {
    offered.remove(end);
  }

  private void endOneIdle() {
    Optional.ofNullable(offered.poll()).ifPresent(Runnable::run);
  }

  private boolean await(Semaphore signal, long nanos) throws InterruptedException {
    waiting.incrementAndGet();
    try {
      endOneIdle();
      return signal.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    } finally {
      waiting.decrementAndGet();
    }
  }

  private void take() throws InterruptedException {
    if (!free.tryAcquire(0, TimeUnit.SECONDS) && !await(free, TURN_LIMIT.toNanos())) {
      throw Reach.NOT_ASKED.mark(
          failures.refused(
              Code.HOST_UNREACHABLE,
              "%s other commands were still running after %s min."
                  .formatted(MOST, TURN_LIMIT.toMinutes()),
              "Wait until other commands have ended."));
    }
  }

  private <T> Optional<T> repeat(Duration limit, Supplier<Optional<T>> attempt)
      throws InterruptedException {
    long begun = System.nanoTime();
    long busy = begun;
    while (true) {
      Optional<T> opened = attempt.get();
      scarce |= opened.isEmpty();
      long now = System.nanoTime();
      if (opened.isPresent()
          || now - busy >= limit.toNanos()
          || now - begun >= TURN_LIMIT.toNanos()) {
        return opened;
      }
      boolean othersRun = running.get() > 0;
      long pause =
          othersRun
              ? LONGEST_PAUSE.toNanos()
              : Math.max(SHORTEST_PAUSE.toNanos(), Math.min(now - busy, LONGEST_PAUSE.toNanos()));
      if (await(ends, pause) || othersRun) {
        busy = System.nanoTime();
      }
    }
  }

  private void giveBack(AtomicBoolean given) {
    if (given.compareAndSet(false, true)) {
      running.decrementAndGet();
      if (ends.availablePermits() == 0) {
        ends.release();
      }
      free.release();
    }
  }
}
