package io.clusterrecovery.internal.shared.settings;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/** Checks time limits where they are set, because the middle of a restore is too late. */
public final class Limits {
  private Limits() {}

  public static Duration positive(String setter, Duration limit) {
    if (requireNonNull(limit, setter).isZero() || limit.isNegative()) {
      throw new IllegalArgumentException(setter + " must be more than zero, was " + limit);
    }
    return limit;
  }

  public static Duration notNegative(String setter, Duration limit) {
    if (requireNonNull(limit, setter).isNegative()) {
      throw new IllegalArgumentException(setter + " must not be negative, was " + limit);
    }
    return limit;
  }
}
