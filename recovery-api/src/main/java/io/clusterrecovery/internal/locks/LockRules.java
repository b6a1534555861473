package io.clusterrecovery.internal.locks;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.LockEntry;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do about the lock of a host, from what it says.
 *
 * @param run the run that wants it
 * @param follows the run before it in the same journal, or null
 * @param owner who wants it
 * @param takeOver whose lock may be taken by force, or null
 * @param undone the journal of a run that is rolled back, or null
 * @param leftBehind tells of a lock that was taken on this machine whether nothing is at work under
 *     it any more
 */
record LockRules(
    RunId run,
    @Nullable RunId follows,
    String owner,
    @Nullable String takeOver,
    @Nullable String undone,
    Predicate<LockEntry> leftBehind) {

  /**
   * Decides.
   *
   * @param seen what the lock says, empty if there is none
   */
  LockAction decide(String host, String seen) {
    if (seen.isEmpty()) {
      return new LockAction.Take(seen);
    }
    try {
      return decide(host, seen, LockEntry.of(seen));
    } catch (IllegalArgumentException e) {
      String found = "%s has a lock file that cannot be read.".formatted(host);
      String next = "Find out who wrote %s on that host. Remove the file if no run uses it.";
      return refuse(found, next.formatted(HostLock.FILE));
    }
  }

  private LockAction decide(String host, String seen, LockEntry lock) {
    if (lock.run().equals(run.value())) {
      return new LockAction.Keep(Optional.ofNullable(lock.tookOverFrom()));
    }
    if (isOfLastRun(lock)) {
      return new LockAction.Take(seen);
    }
    boolean rolledBack = undone != null && undone.equals(lock.journal()) && leftBehind.test(lock);
    if (rolledBack || lock.owner().equals(takeOver)) {
      return new LockAction.TakeOver(seen, lock.owner());
    }
    boolean resumable = lock.journal() != null;
    if (!resumable && lock.owner().equals(owner) && leftBehind.test(lock)) {
      return new LockAction.Take(seen);
    }
    String unlike =
        takeOver == null ? "" : ", but %s names ".formatted(Setting.TAKE_OVER) + takeOver;
    String found = "%s is %s%s.".formatted(host, lock.words(), unlike);
    return refuse(found, resumable ? resume(lock) : wait(lock));
  }

  private static String resume(LockEntry lock) {
    String next =
        "Ask %1$s. If that run was interrupted, resume it or abandon it: 'recover diagnose' prints the commands. Only if nobody will ever resume it, take the lock over with %2$s.";
    return next.formatted(lock.owner(), Setting.TAKE_OVER.quoting(lock.owner()));
  }

  private static String wait(LockEntry lock) {
    String next =
        "Ask %1$s, and wait until that run has ended. Only if nothing of that run is active any"
            + " more, take the lock over with %2$s.";
    return next.formatted(lock.owner(), Setting.TAKE_OVER.quoting(lock.owner()));
  }

  private static LockAction refuse(String found, String next) {
    return new LockAction.Refuse(new Refusal(Code.HOST_LOCKED, found, next));
  }

  /** {@return whether the run before this one in its journal has left that lock} */
  boolean isOfLastRun(LockEntry lock) {
    return follows != null && lock.run().equals(follows.value());
  }
}
