package io.clusterrecovery.internal.report;

import io.clusterrecovery.TimeShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Divides a run's time among the systems that it waited for: the systems that it waited for or
 * changed, and the program itself.
 *
 * <p>Each moment counts once. Of several things that went on together, the one that ended last was
 * the one that everything else waited for.
 */
public final class TimeLedger {
  private static final Comparator<Span> LAST_FIRST = Comparator.comparingLong(Span::to).reversed();

  private static final Comparator<TimeShare> LARGEST_FIRST =
      Comparator.comparingLong(TimeShare::millis).reversed().thenComparing(TimeShare::system);

  private final List<Span> spans = new ArrayList<>();

  private record Span(String system, long from, long to) {}

  /** Adds what took so long and has just ended, by the clock of the run. */
  public synchronized void add(String system, Duration from, Duration to) {
    if (!system.isEmpty()) {
      spans.add(new Span(system, from.toMillis(), to.toMillis()));
    }
  }

  /** {@return each share of the time between two moments, the largest first} */
  public synchronized List<TimeShare> between(Duration start, Duration end) {
    Map<String, Long> shares = new LinkedHashMap<>();
    PriorityQueue<Span> active = new PriorityQueue<>(LAST_FIRST);
    List<Span> coming = new ArrayList<>(spans);
    coming.sort(Comparator.comparingLong(Span::from));
    long at = start.toMillis();
    int next = 0;
    while (at < end.toMillis()) {
      while (next < coming.size() && coming.get(next).from() <= at) {
        active.add(coming.get(next++));
      }
      Span last = active.peek();
      boolean busy = last != null && last.to() > at;
      long until = next < coming.size() ? coming.get(next).from() : end.toMillis();
      until = Math.min(until, busy ? last.to() : end.toMillis());
      until = Math.min(until, end.toMillis());
      shares.merge(busy ? last.system() : TimeShare.PROGRAM, until - at, Long::sum);
      at = until;
    }
    return shares.entrySet().stream()
        .map(share -> new TimeShare(share.getKey(), share.getValue()))
        .sorted(LARGEST_FIRST)
        .toList();
  }
}
