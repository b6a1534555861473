package io.clusterrecovery.etcd.internal.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The time that a call waits for etcd's answer.
 *
 * <p>The first call of a JVM loads gRPC and Netty: about half while the call is made, and half
 * while the answer is awaited. On an overloaded machine the second half alone takes seconds, and a
 * healthy member would count as silent. The time for the first half shows how slow the machine is.
 */
final class AnswerLimit {
  private static final int MARGIN = 3;
  private static final Duration MOST_FOR_LOADING = Duration.ofSeconds(30);

  private AnswerLimit() {}

  /**
   * {@return the call's limit, or more if this machine is too slow for it}
   *
   * @param making how long it took to make the call
   */
  static Duration of(Duration callLimit, Duration making) {
    Duration loading = Collections.min(List.of(making.multipliedBy(MARGIN), MOST_FOR_LOADING));
    return Collections.max(List.of(callLimit, loading));
  }
}
