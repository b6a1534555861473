package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;
import java.util.Locale;

/**
 * The verdict of one rule about one certificate request.
 *
 * @param rule the rule's stable name
 * @param result the result
 * @param reason the reason, with the observed values
 */
public record RuleVerdict(String rule, Result result, String reason) {

  /** The result of a rule. */
  public enum Result {
    /** The rule holds. */
    HOLDS,
    /** The result is not known yet. */
    WAITS,
    /** The rule is broken or cannot be applied, so the request is not approved. */
    BROKEN
  }

  /** Checks for null. */
  public RuleVerdict {
    requireNonNull(rule, "rule");
    requireNonNull(result, "result");
    requireNonNull(reason, "reason");
  }

  @Override
  public String toString() {
    return Printable.line(rule + " " + result.name().toLowerCase(Locale.ROOT) + ": " + reason);
  }
}
