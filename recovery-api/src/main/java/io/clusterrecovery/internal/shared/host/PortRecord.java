package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.internal.shared.host.Lookout.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What a {@link PortWatch} has seen of one port from one lookout, and the verdict: pure functions.
 * All times are those of the watch's clock.
 *
 * <p>A port is silent only if two things hold. It has been silent for long enough without a gap,
 * such as a laptop's sleep: 3 s, and at the gate the call limit for a client port and 10 s for a
 * login. And an attempt that began after the question has had no answer for 1 s, or up to 5 s on a
 * slow link. A refused connection, or "no route", needs no wait.
 *
 * @param outcome that of the latest attempt
 * @param begun when that attempt began
 * @param waited the time that it gave the port
 * @param since from when on no attempt has had an answer, without a gap
 * @param until the time up to which that is certain
 */
record PortRecord(
    Outcome outcome, Duration begun, Duration waited, Duration since, Duration until) {
  /**
   * A longer time without a result is a gap. Within ten seconds, a single connect pauses as long
   * before it asks again (RFC 6298, 5.5).
   */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

  /**
   * {@return the record of a single attempt} A host has made it at some time between the two
   * moments, so only the part that is certain counts.
   */
  static PortRecord of(Outcome outcome, Duration begun, Duration waited, Duration ended) {
    return switch (outcome) {
      case LATE -> new PortRecord(outcome, begun, waited, ended.minus(waited), begun.plus(waited));
      case UNREACHABLE -> new PortRecord(outcome, begun, waited, begun, begun.plus(waited));
      case OPEN, CLOSED, UNRESOLVED, UNTRIED ->
          new PortRecord(outcome, begun, Duration.ZERO, ended, ended);
    };
  }

  /** {@return this record with a further attempt} Attempts overlap, so that may be an older one. */
  PortRecord then(PortRecord next) {
    boolean older = next.begun.compareTo(begun) < 0;
    if (next.outcome == Outcome.OPEN) {
      return older ? new PortRecord(Outcome.OPEN, begun, Duration.ZERO, until, until) : next;
    }
    if (!isSilent() || !next.isSilent()) {
      return older ? this : next;
    }
    Duration end = longer(until, next.until);
    if (older) {
      Duration start = Collections.min(List.of(since, next.since));
      return new PortRecord(outcome, begun, longer(waited, next.waited), start, end);
    }
    return reaches(next.since)
        ? new PortRecord(next.outcome, next.begun, next.waited, since, end)
        : next;
  }

  /** {@return whether the latest attempt has found no machine} */
  boolean isSilent() {
    return outcome.isSilent();
  }

  /**
   * {@return whether the record answers a question} That needs an attempt that began after it.
   * Silence must also have lasted for the limit, and that attempt must have had its grace.
   */
  boolean answers(Duration asked, Duration limit, Duration grace) {
    return begun.compareTo(asked) >= 0
        && switch (outcome) {
          case OPEN, CLOSED, UNRESOLVED, UNREACHABLE -> true;
          case UNTRIED -> false;
          case LATE ->
              waited.compareTo(grace) >= 0
                  && longer(waited, until.minus(since)).compareTo(limit) >= 0;
        };
  }

  /**
   * {@return the part of the limit that an attempt from now on still has to wait} A port that has
   * answered most likely answers again, and must not make the silent ones wait.
   */
  Duration left(Duration now, Duration limit) {
    if (!isSilent()) {
      return Duration.ZERO;
    }
    return reaches(now) ? limit.minus(now.minus(since)) : limit;
  }

  private boolean reaches(Duration time) {
    return time.minus(until).compareTo(LONGEST_PAUSE) <= 0;
  }

  static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
