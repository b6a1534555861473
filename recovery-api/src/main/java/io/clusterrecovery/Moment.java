package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.text.Durations;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One entry in the timeline of a report.
 *
 * @param at when it began, by the run's clock
 * @param millis its duration in milliseconds, or 0 if it has none
 * @param step the name of its step
 * @param kind the kind of entry
 * @param what a description in words
 * @param outcome how it ended, or null if it has no outcome
 * @param limitMillis its time limit in milliseconds, or 0 for no limit of its own
 */
public record Moment(
    Instant at,
    long millis,
    String step,
    Kind kind,
    String what,
    @Nullable Outcome outcome,
    long limitMillis) {

  /** The kind of an entry. */
  public enum Kind {
    /** A change. */
    CHANGE,
    /** A wait. */
    WAIT,
    /** A completely transferred file. */
    TRANSFER,
    /** A call that failed with a temporary error and was repeated. */
    RETRY,
    /** A line of output, or a remark. */
    LINE,
    /** A decision of a person; see {@link Report#decisions()}. */
    DECISION
  }

  /** Checks for null. */
  public Moment {
    requireNonNull(at, "at");
    requireNonNull(step, "step");
    requireNonNull(kind, "kind");
    requireNonNull(what, "what");
  }

  @Override
  public String toString() {
    String ended = outcome == null ? "" : " (" + outcome + ")";
    String took = millis == 0 ? "" : ", " + Durations.words(Duration.ofMillis(millis));
    return Printable.line("%s %s %s%s%s".formatted(at, kind, what, took, ended));
  }
}
