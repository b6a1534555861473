package io.clusterrecovery;

import io.clusterrecovery.internal.screen.FailureLines;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A wait that reached its limit after a change: the change was made, but its effect is not
 * confirmed.
 */
public final class TimedOutException extends RecoveryException {
  private static final long serialVersionUID = 1L;

  private final String waitingFor;
  private final Duration limit;
  private final String unknown;

  /**
   * Creates a timeout.
   *
   * @param waitingFor the name of the wait
   * @param limit the limit of the wait
   * @param lastSeen the last state
   * @param changed the changes that were completed
   * @param next what to do next
   */
  public TimedOutException(
      String waitingFor,
      Duration limit,
      String lastSeen,
      List<Change> changed,
      String next,
      @Nullable Throwable cause) {
    this(waitingFor, limit, lastSeen, changed, "nothing", next, cause);
  }

  /**
   * Creates a timeout.
   *
   * @param waitingFor the name of the wait
   * @param limit the limit of the wait
   * @param lastSeen the last state
   * @param changed the changes that were completed
   * @param unknown the action whose effect is unknown, or "nothing"
   * @param next what to do next
   */
  public TimedOutException(
      String waitingFor,
      Duration limit,
      String lastSeen,
      List<Change> changed,
      String unknown,
      String next,
      @Nullable Throwable cause) {
    super(
        FailureLines.message(
            Code.WAIT_TIMED_OUT,
            FailureLines.waited(waitingFor, limit, lastSeen),
            changed,
            unknown,
            next),
        Code.WAIT_TIMED_OUT,
        lastSeen,
        changed,
        next,
        cause);
    this.waitingFor = waitingFor;
    this.limit = limit;
    this.unknown = unknown;
  }

  /** The timeout of a run, which a step's has caused. */
  TimedOutException(String message, TimedOutException ofStep, List<Change> changed) {
    super(message, ofStep.code(), ofStep.found(), changed, ofStep.next(), ofStep);
    this.waitingFor = ofStep.waitingFor;
    this.limit = ofStep.limit;
    this.unknown = ofStep.unknown;
  }

  /** {@return the name of the wait} */
  public String waitingFor() {
    return waitingFor;
  }

  /** {@return the limit that was reached} */
  public Duration limit() {
    return limit;
  }

  /** {@return the action whose effect is unknown, or "nothing"} */
  public String unknown() {
    return unknown;
  }
}
