package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One look at every host; used by one thread, which starts, awaits and leaves behind the others.
 */
final class FleetRun<T> {
  private final String what;
  private final Fleet fleet;
  private final Function<RemoteHost, T> look;
  private final Clock clock = Clock.system();
  private final Queue<RemoteHost> waiting;
  private final Set<FleetHostObserver<T>> running = new LinkedHashSet<>();
  private final BlockingQueue<FleetHostObserver<T>> ended = new LinkedBlockingQueue<>();
  private final Map<String, T> results = new HashMap<>();
  private final Map<String, RecoveryException> failures = new HashMap<>();

  FleetRun(String what, Fleet fleet, Function<RemoteHost, T> look) {
    this.what = what;
    this.fleet = fleet;
    this.look = look;
    this.waiting = new ArrayDeque<>(fleet.hosts());
  }

  FleetResult<T> run() {
    try {
      while (!waiting.isEmpty() || !running.isEmpty()) {
        startMore();
        FleetHostObserver<T> next = ended.poll(untilNextLimit().toNanos(), TimeUnit.NANOSECONDS);
        if (next != null && running.remove(next)) {
          keep(next);
        }
        leaveBehind();
      }
      return new FleetResult<>(inOrder(results), inOrder(failures));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      String found = "The thread was interrupted during: " + what + ".";
      Refusal refusal = new Refusal(Code.INTERRUPTED, found, "Start again when you are ready.");
      throw new RefusedException(refusal, e);
    } finally {
      running.forEach(FleetHostObserver::leave);
    }
  }

  private void startMore() {
    Duration limit = fleet.hostLimit();
    while (running.size() < fleet.atATime() && !waiting.isEmpty()) {
      running.add(
          FleetHostObserver.start(
              waiting.remove(), look, limit, clock.elapsed().plus(limit), ended));
    }
  }

  private Duration untilNextLimit() {
    Duration now = clock.elapsed();
    return running.stream()
        .map(l -> l.end().minus(now))
        .min(Duration::compareTo)
        .filter(left -> !left.isNegative())
        .orElse(Duration.ZERO);
  }

  private void keep(FleetHostObserver<T> look) throws InterruptedException {
    try {
      results.put(look.host().name(), look.result());
    } catch (ExecutionException e) {
      failures.put(look.host().name(), FleetFailures.of(what, look.host(), e.getCause()));
    }
  }

  private void leaveBehind() {
    Duration now = clock.elapsed();
    Collection<FleetHostObserver<T>> late =
        running.stream().filter(l -> l.end().compareTo(now) <= 0).toList();
    for (FleetHostObserver<T> look : late) {
      running.remove(look);
      look.leave();
      failures.put(look.host().name(), FleetFailures.late(what, look.host(), look.limit()));
    }
  }

  private <V> Map<String, V> inOrder(Map<String, V> byName) {
    Map<String, V> ordered = new LinkedHashMap<>();
    for (RemoteHost host : fleet.hosts()) {
      V value = byName.get(host.name());
      if (value != null) {
        ordered.put(host.name(), value);
      }
    }
    return ordered;
  }
}
