package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

/**
 * A reason why an operation does not start.
 *
 * @param code the stable name of the reason
 * @param found the problem that was found, in one sentence with the observed values
 * @param next what the reader should do next
 */
public record Refusal(Code code, String found, String next) {
  /** Checks for null. */
  public Refusal {
    requireNonNull(code, "code");
    requireNonNull(found, "found");
    requireNonNull(next, "next");
  }

  @Override
  public String toString() {
    return Printable.line(code + ": " + found + " Next: " + next);
  }
}
