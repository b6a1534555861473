package io.clusterrecovery.testkit.internal.aws;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The faults that a simulated AWS still has to show; safe for use by several threads. */
public final class AwsFaultState {
  private final AtomicInteger throttled = new AtomicInteger();
  private final AtomicInteger lostRequests = new AtomicInteger();
  private final AtomicInteger lostAnswers = new AtomicInteger();
  private final AtomicInteger prior = new AtomicInteger();
  private final AtomicInteger untilCutOff = new AtomicInteger(Integer.MAX_VALUE);
  private volatile boolean credentialsExpired;
  private volatile boolean pendingHeld;
  private volatile boolean silent;
  private volatile Set<String> denied = Set.of();

  public void throttleNext(int requests) {
    throttled.set(requests);
  }

  public void loseNextRequests(int requests) {
    lostRequests.set(requests);
  }

  public void loseNextAnswersToChanges(int requests) {
    lostAnswers.set(requests);
  }

  public void priorRequestNotComplete(int batches) {
    prior.set(batches);
  }

  public void cutOffAfter(int requests) {
    untilCutOff.set(requests);
  }

  public void credentialsExpired(boolean on) {
    credentialsExpired = on;
  }

  public void holdPending(boolean held) {
    pendingHeld = held;
  }

  public void silent(boolean on) {
    silent = on;
  }

  public void deny(Set<String> permissions) {
    denied = Set.copyOf(permissions);
  }

  boolean denies(String permission) {
    return denied.contains(permission);
  }

  boolean throttle() {
    return take(throttled);
  }

  boolean loseRequest() {
    boolean cutOff = untilCutOff.getAndUpdate(AwsFaultState::oneLess) <= 0;
    return cutOff || take(lostRequests);
  }

  boolean loseAnswer() {
    return take(lostAnswers);
  }

  boolean prior() {
    return take(prior);
  }

  boolean credentialsExpired() {
    return credentialsExpired;
  }

  public boolean pendingHeld() {
    return pendingHeld;
  }

  boolean silent() {
    return silent;
  }

  private static int oneLess(int left) {
    return left == Integer.MAX_VALUE ? left : Math.max(0, left - 1);
  }

  private static boolean take(AtomicInteger left) {
    return left.getAndUpdate(n -> Math.max(0, n - 1)) > 0;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "AwsFaults[throttle %d, lose requests %d, lose answers %d, hold pending %s, silent %s]",
        throttled.get(),
        lostRequests.get(),
        lostAnswers.get(),
        pendingHeld,
        silent);
  }
}
