package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

/**
 * An observation that a plan depends on. Facts are part of the plan's fingerprint. Use a note of
 * the plan for values that change by themselves, such as a time or a raft term.
 *
 * @param name the name of the observed property
 * @param value the observed value
 */
public record Fact(String name, String value) {
  /** Checks for null. */
  public Fact {
    requireNonNull(name, "name");
    requireNonNull(value, "value");
  }

  @Override
  public String toString() {
    return Printable.line(name + ": " + value);
  }
}
