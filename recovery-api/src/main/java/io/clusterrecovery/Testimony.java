package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * A {@link Witness}'s statement about a host.
 *
 * @param state whether the host is on
 * @param source who says so, such as {@code EC2}
 * @param at when it was so
 * @param detail what that is based on, such as {@code instance i-0abc is running}; may be empty. Do
 *     not name times or counters here: a plan that contains this text must stay the same while
 *     nothing changes
 * @param unasked whether the state is unknown because the witness could not be asked
 */
public record Testimony(State state, String source, Instant at, String detail, boolean unasked) {

  /** Whether a host is on. */
  public enum State {
    /** The host is on, or serves requests. */
    ON("on"),
    /** The host is off. Somebody can switch it on again. */
    OFF("off"),
    /** The host no longer exists, so it cannot come back. */
    GONE("gone for good"),
    /** The witness does not know. */
    UNKNOWN("unknown");

    private final String words;

    State(String words) {
      this.words = words;
    }

    @Override
    public String toString() {
      return words;
    }
  }

  /** Checks for null. */
  public Testimony {
    requireNonNull(state, "state");
    requireNonNull(source, "source");
    requireNonNull(at, "at");
    requireNonNull(detail, "detail");
    if (unasked && state != State.UNKNOWN) {
      throw new IllegalArgumentException("a witness that was not asked cannot say: " + state);
    }
  }

  /** Creates the testimony of a witness that has answered. */
  public Testimony(State state, String source, Instant at, String detail) {
    this(state, source, at, detail, false);
  }

  /** {@return the testimony that the host is on now} */
  public static Testimony on(String source) {
    return now(State.ON, source, "");
  }

  /** {@return the testimony that the host is off now} */
  public static Testimony off(String source) {
    return now(State.OFF, source, "");
  }

  /** {@return the testimony that the host no longer exists} */
  public static Testimony gone(String source) {
    return now(State.GONE, source, "");
  }

  /** {@return the testimony of a witness that does not know} */
  public static Testimony unknown(String source) {
    return now(State.UNKNOWN, source, "");
  }

  /** {@return the testimony in place of a witness that could not be asked} Each plan shows it. */
  public static Testimony unasked(String source) {
    return new Testimony(State.UNKNOWN, source, Clock.system().now(), "", true);
  }

  /** {@return this testimony, based on that} */
  public Testimony because(String detail) {
    return new Testimony(state, source, at, detail, unasked);
  }

  private static Testimony now(State state, String source, String detail) {
    return new Testimony(state, source, Clock.system().now(), detail);
  }

  /** {@return whether the host is proven to be off} */
  public boolean isOff() {
    return state == State.OFF || state == State.GONE;
  }

  @Override
  public String toString() {
    return Printable.line(source + ": " + state + (detail.isEmpty() ? "" : " (" + detail + ")"));
  }
}
