package io.clusterrecovery.testkit;

import io.clusterrecovery.testkit.internal.aws.AwsFaultState;
import java.util.Set;

/**
 * Faults a test can inject into an {@link AwsSimulator}. Each counted fault hits the next requests
 * that ask for something to be changed or read, in the order they arrive. Safe for use by several
 * threads.
 */
public final class AwsFaults {
  private final AwsFaultState state;

  AwsFaults(AwsFaultState state) {
    this.state = state;
  }

  /** Answers the next {@code requests} with a throttling error, without carrying them out. */
  public void throttleNext(int requests) {
    state.throttleNext(requests);
  }

  /** Cuts the connection of the next {@code requests} before anything was done. */
  public void loseNextRequests(int requests) {
    state.loseNextRequests(requests);
  }

  /** Carries out the next {@code requests} that change something, then cuts the connection. */
  public void loseNextAnswersToChanges(int requests) {
    state.loseNextAnswersToChanges(requests);
  }

  /** Answers the next {@code batches} of DNS changes with {@code PriorRequestNotComplete}. */
  public void priorRequestNotComplete(int batches) {
    state.priorRequestNotComplete(batches);
  }

  /**
   * Lets {@code requests} more through, then cuts the connection of every one after them before
   * anything is done, as when who sent them was killed; {@link Integer#MAX_VALUE} lets all through.
   */
  public void cutOffAfter(int requests) {
    state.cutOffAfter(requests);
  }

  /** While expired, every request is answered with {@code ExpiredToken}. */
  public void credentialsExpired(boolean on) {
    state.credentialsExpired(on);
  }

  /** While held, no DNS change becomes in sync. */
  public void holdPending(boolean held) {
    state.holdPending(held);
  }

  /**
   * From now on refuses the requests that need one of these permissions, and no others.
   *
   * @param permissions as IAM names them, such as {@code route53:ListHealthChecks}
   */
  public void deny(String... permissions) {
    state.deny(Set.of(permissions));
  }

  /** While silent, connections are accepted and never answered. */
  public void silent(boolean on) {
    state.silent(on);
  }

  @Override
  public String toString() {
    return state.toString();
  }
}
