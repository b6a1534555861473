package io.clusterrecovery.internal.shared.host;

import java.util.regex.Pattern;

/**
 * Tells which of two runs began first. The SDK's own ids begin with the run's time, but a caller
 * can choose any id.
 */
public final class RunAge {
  private static final Pattern STAMPED = Pattern.compile("\\d{8}-\\d{6}-.*");
  private static final int STAMP = "yyyyMMdd-HHmmss".length();

  private RunAge() {}

  /** {@return whether the ids prove that one run began before the other} In doubt it did not. */
  public static boolean isOlder(String run, String other) {
    return STAMPED.matcher(run).matches()
        && STAMPED.matcher(other).matches()
        && run.substring(0, STAMP).compareTo(other.substring(0, STAMP)) < 0;
  }
}
