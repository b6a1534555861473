package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The one scheduler and the one clock of a history.
 *
 * <p>The SDK's threads are real. At each call to the world outside, a thread stands still. Only
 * when all of them do, or wait for each other, the next event happens, and time passes to there. So
 * all that happens has one order, which the seed alone decides.
 */
final class Scheduler implements Clock {
  private static final Instant START = Instant.parse("2026-11-23T01:00:00Z");
  private static final long STUCK = TimeUnit.SECONDS.toNanos(60);
  private static final long TICK = TimeUnit.MILLISECONDS.toNanos(500);
  private static final int SPINS = 100;
  private static final long PAUSE = 10_000;

  static {
    // Java's own thread for timeouts is made once, and must not be taken for one of the SDK's.
    new CompletableFuture<>().completeOnTimeout(true, 1, TimeUnit.MILLISECONDS).join();
  }

  private final ThreadGroup threads = new ThreadGroup("history");
  private final ConcurrentLinkedQueue<Line<?>> arrived = new ConcurrentLinkedQueue<>();
  private final Map<Thread, Line<?>> standing = new ConcurrentHashMap<>();
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Object lock;
  private final Runnable afterEach;
  private long scheduled;
  private volatile long nanos;

  private record Event(long at, long number, Runnable happens) implements Comparable<Event> {
    private static final Comparator<Event> ORDER =
        Comparator.comparingLong(Event::at).thenComparingLong(Event::number);

    @Override
    public int compareTo(Event other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * A clock that shows its beginning.
   *
   * @param lock guards the world against threads that no program has started
   * @param afterEach called after each event
   */
  Scheduler(Object lock, Runnable afterEach) {
    this.lock = lock;
    this.afterEach = afterEach;
  }

  @Override
  public Instant now() {
    return START.plusNanos(nanos);
  }

  @Override
  public Duration elapsed() {
    return Duration.ofNanos(nanos);
  }

  @Override
  public void pause(Duration time) {
    if (Program.isHere()) {
      call(line -> line.answer(time, true));
    } else {
      synchronized (lock) {
        pass(time);
      }
    }
  }

  /** Has something happen later; only called while all threads stand still. */
  void in(Duration after, Runnable happens) {
    events.add(new Event(nanos + Math.max(0, after.toNanos()), scheduled++, happens));
  }

  /** Called by threads of programs: they stand still until they have their answer. */
  <T> T call(Consumer<Line<T>> begin) {
    Line<T> line = new Line<>(this, Program.here(), begin);
    arrived.add(line);
    standing.put(line.thread(), line);
    return line.await();
  }

  void release(Line<?> line) {
    standing.remove(line.thread());
    line.open();
  }

  /** Runs a program to its end, or until it is killed; its other threads end with it. */
  void run(Program program, Runnable work) {
    Thread main = program.thread(threads, work);
    main.start();
    awaitStillness();
    while (living().contains(main)) {
      if (program.isDead()) {
        hangUp();
      } else {
        next();
      }
      awaitStillness();
    }
    program.end();
    while (!standing.isEmpty()) {
      hangUp();
      awaitStillness();
    }
  }

  /**
   * Runs work outside of any program, and then waits for the looks that it has left running. The
   * caller may be a frozen run, of which the work inherits nothing.
   */
  <T> T runAtOnce(Supplier<T> work) {
    List<Thread> frozen = living();
    try {
      return Concurrently.join(
          CompletableFuture.supplyAsync(
              work, task -> new Thread(threads, task, "command", 0, false).start()));
    } finally {
      awaitEnd(frozen);
    }
  }

  private void awaitEnd(List<Thread> frozen) {
    long end = System.nanoTime() + STUCK;
    while (!frozen.containsAll(living())) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("a thread does not end: " + seen());
      }
      LockSupport.parkNanos(PAUSE);
    }
  }

  /** Lets time pass, with nobody at work; at each tick all is looked at. */
  void pass(Duration time) {
    long end = nanos + time.toNanos();
    while (nanos < end) {
      long tick = Math.min(end, nanos + TICK);
      while (!events.isEmpty() && events.peek().at <= tick) {
        happen(events.remove());
      }
      nanos = tick;
      afterEach.run();
    }
  }

  private void hangUp() {
    arrived.clear();
    List.copyOf(standing.values()).forEach(Line::hangUp);
  }

  private void next() {
    List<Line<?>> lines = new ArrayList<>();
    for (Line<?> line = arrived.poll(); line != null; line = arrived.poll()) {
      lines.add(line);
    }
    lines.sort(Comparator.comparing(Line::place));
    lines.forEach(Line::begin);
    if (events.isEmpty()) {
      throw new IllegalStateException("nothing will ever happen: " + seen());
    }
    happen(events.remove());
  }

  private void happen(Event event) {
    nanos = Math.max(nanos, event.at);
    event.happens.run();
    afterEach.run();
  }

  /** Twice in a row: a thread that was seen waiting may just have been woken by another. */
  private void awaitStillness() {
    long end = System.nanoTime() + STUCK;
    int still = 0;
    for (int i = 0; still < 2; i++) {
      still = isStill() ? still + 1 : 0;
      if (still > 0) {
        continue;
      }
      if (i < SPINS) {
        Thread.onSpinWait();
      } else {
        LockSupport.parkNanos(PAUSE);
      }
      if (i % SPINS == 0 && System.nanoTime() > end) {
        throw new IllegalStateException("a thread neither ends nor stands still: " + seen());
      }
    }
  }

  private boolean isStill() {
    for (Thread thread : living()) {
      if (!standing.containsKey(thread) && !waitsForAnother(thread)) {
        return false;
      }
    }
    return true;
  }

  /** The one thing for which the SDK's threads wait is a future, which tells when it is there. */
  private static boolean waitsForAnother(Thread thread) {
    return LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker future
        && (thread.getState() == Thread.State.WAITING
            || thread.getState() == Thread.State.TIMED_WAITING)
        && !future.isReleasable();
  }

  private List<Thread> living() {
    Thread[] all = new Thread[threads.activeCount() + 8];
    int count = threads.enumerate(all);
    while (count == all.length) {
      all = new Thread[2 * count];
      count = threads.enumerate(all);
    }
    return Arrays.asList(all).subList(0, count);
  }

  private String seen() {
    StringBuilder seen = new StringBuilder();
    for (Thread thread : living()) {
      seen.append('\n').append(thread).append(' ').append(thread.getState());
      for (StackTraceElement at : thread.getStackTrace()) {
        seen.append("\n  ").append(at);
      }
    }
    return seen.toString();
  }
}
