package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.stored.DecisionText;
import java.time.Instant;

/**
 * A decision that a person made for a run.
 *
 * @param at when it was made, or when the run first relied on it
 * @param kind the kind of decision
 * @param what the object of the decision, such as {@code master-1 is off}
 * @param by the person, the system user and the machine, such as {@code Alice Example (root on
 *     bastion-1)}
 */
public record Decision(Instant at, Kind kind, String what, String by) {

  /** The kind of a decision. Its text is the verb. */
  public enum Kind {
    /** Started a run without an accepted plan. */
    STARTED("started"),
    /** Resumed a run. */
    RESUMED("resumed"),
    /** Accepted a plan. */
    ACCEPTED("accepted"),
    /** Allowed a change when a {@link Confirmation} asked. */
    CONFIRMED("confirmed"),
    /** Said that something is true, which the SDK cannot see. */
    VOUCHED("vouched that"),
    /** Overrode a safety check. */
    FORCED("forced"),
    /** Let something work again that was held back, such as the controllers. */
    RELEASED("released"),
    /** Another decision, whose text begins with a verb of its own. */
    OTHER("");

    private final String verb;

    Kind(String verb) {
      this.verb = verb;
    }

    @Override
    public String toString() {
      return verb;
    }
  }

  /** Checks for null. */
  public Decision {
    requireNonNull(at, "at");
    requireNonNull(kind, "kind");
    requireNonNull(what, "what");
    requireNonNull(by, "by");
  }

  @Override
  public String toString() {
    return Printable.line("%s %s %s".formatted(at, by, DecisionText.words(this)));
  }
}
