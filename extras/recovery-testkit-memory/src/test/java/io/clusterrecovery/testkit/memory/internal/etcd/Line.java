package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.testkit.memory.internal.etcd.Program.Place;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** One call of a thread to the world outside, until it has its answer. */
@NullUnmarked
final class Line<T> {
  private final Scheduler scheduler;
  private final Place place;
  private final Thread thread;
  private final Consumer<Line<T>> begin;
  private T value;
  private Throwable failure;
  private boolean answered;
  private volatile boolean open;

  Line(Scheduler scheduler, Place place, Consumer<Line<T>> begin) {
    this.scheduler = scheduler;
    this.place = place;
    this.thread = Thread.currentThread();
    this.begin = begin;
  }

  Place place() {
    return place;
  }

  Thread thread() {
    return thread;
  }

  /** The request leaves. */
  void begin() {
    if (place.program().isDead()) {
      hangUp();
      return;
    }
    begin.accept(this);
  }

  /** Has the caller get a value after some time; what comes later is not heard. */
  void answer(Duration after, T given) {
    scheduler.in(after, () -> end(given, null));
  }

  void fail(Duration after, RuntimeException given) {
    scheduler.in(after, () -> end(null, given));
  }

  /** The program is dead. */
  void hangUp() {
    end(null, place.program().crash());
  }

  private void end(T given, Throwable failed) {
    if (answered) {
      return;
    }
    answered = true;
    value = given;
    failure = failed;
    place.program().step();
    if (place.program().isDead()) {
      failure = place.program().crash();
    }
    scheduler.release(this);
  }

  void open() {
    open = true;
    LockSupport.unpark(thread);
  }

  /** Called by the thread itself. */
  T await() {
    while (!open) {
      LockSupport.park(this);
    }
    if (failure instanceof Error crash) {
      throw crash;
    }
    if (failure != null) {
      throw (RuntimeException) failure;
    }
    return value;
  }
}
