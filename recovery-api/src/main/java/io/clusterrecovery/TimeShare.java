package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

/**
 * The time for which one system kept a run waiting.
 *
 * @param system the name of the system, such as {@code etcd} or {@code AWS}, or {@link #PROGRAM}
 * @param millis the time in milliseconds
 */
public record TimeShare(String system, long millis) {

  /** Stands for the time in which no other system was waited for or changed. */
  public static final String PROGRAM = "this program";

  /** Checks for null. */
  public TimeShare {
    requireNonNull(system, "system");
  }
}
