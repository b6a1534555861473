package io.clusterrecovery.bench;

import java.util.Locale;

/**
 * The bound that a figure has to reach.
 *
 * @param kind what is compared with the bound
 * @param bound the most that is allowed
 */
record Goal(Kind kind, double bound) {

  enum Kind {
    /** Ours through theirs: at most so many times as much. */
    SHARE,
    /** Ours alone, in the figure's unit: at most so much. */
    MOST,
    /** Nothing: the figure is only shown. */
    NONE
  }

  /** Any result is fine. */
  static Goal none() {
    return new Goal(Kind.NONE, Double.POSITIVE_INFINITY);
  }

  /** At most so many times as much as theirs takes. */
  static Goal share(double atMost) {
    return new Goal(Kind.SHARE, atMost);
  }

  /** At most so much, whatever theirs takes. */
  static Goal most(double atMost) {
    return new Goal(Kind.MOST, atMost);
  }

  boolean isReached(double ours, double ratio) {
    return switch (kind) {
      case NONE -> true;
      case SHARE -> ratio <= bound;
      case MOST -> ours <= bound;
    };
  }

  @Override
  public String toString() {
    return switch (kind) {
      case NONE -> "none";
      case SHARE -> String.format(Locale.ROOT, "≤ %.2fx", bound);
      case MOST -> String.format(Locale.ROOT, "≤ %s", bound);
    };
  }
}
