package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Code;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.Attempt;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets the DNS steps of one recovery read their zone once for each plan, and once in each attempt.
 * Ten thousand records take eleven seconds. The later steps read again only the names that they act
 * on. A change is conditional on the record's old value, so nothing is overwritten unseen.
 * Thread-safe.
 */
public final class ZoneReads {
  private static final Duration FRESH = Duration.ofMinutes(10);

  private final ReentrantLock reading = new ReentrantLock();
  private @Nullable Whole last;

  private record Whole(Object attempt, Duration at, ZoneSeen zone) {}

  /** {@return the whole zone, in which the names that these settings act on are fresh} */
  public ZoneSeen look(DnsZone zone, DnsSettings settings, RunContext run) {
    Whole earlier;
    lock();
    try {
      earlier = last;
      if (earlier == null
          || !earlier.attempt().equals(Attempt.of(run))
          || run.clock().elapsed().minus(earlier.at()).compareTo(FRESH) > 0) {
        ZoneSeen seen = zone.look(settings);
        last = new Whole(Attempt.of(run), run.clock().elapsed(), seen);
        return seen;
      }
    } finally {
      reading.unlock();
    }
    // All names that the recovery changes, since an earlier step may have changed its share.
    DnsDecision all = DnsRules.decide(settings.limitedTo(Optional.empty()), earlier.zone());
    return all.refusals().isEmpty() ? zone.again(earlier.zone(), all.names()) : zone.look(settings);
  }

  private void lock() {
    try {
      reading.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Refusals.refused(
          Code.INTERRUPTED,
          "The thread was interrupted while it waited for the zone.",
          "Start again when you are ready.",
          e);
    }
  }
}
