package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;

/**
 * Tells whether an etcd member runs on its host. A {@link RestoreMethod} gives this answer.
 *
 * @param state the answer
 * @param seen the reason for the answer, shown in plans, such as {@code the unit etcd is active}.
 *     Leave out process ids, because a plan that is made again must have the same text
 */
public record EtcdPresence(State state, String seen) {

  /** Whether a member runs. */
  public enum State {
    /** The member runs. */
    RUNS,
    /**
     * The host answers, and nothing proves that the member is stopped. A restore treats the member
     * like one that runs.
     */
    MAY_RUN,
    /** The member does not run, and nothing on the host is about to start it. */
    STOPPED
  }

  /** Requires both. */
  public EtcdPresence {
    requireNonNull(state, "state");
    requireNonNull(seen, "seen");
  }

  /** {@return the answer that the member runs} */
  public static EtcdPresence runs(String seen) {
    return new EtcdPresence(State.RUNS, seen);
  }

  /** {@return the answer that nothing proves the member to be stopped} */
  public static EtcdPresence mayRun(String seen) {
    return new EtcdPresence(State.MAY_RUN, seen);
  }

  /**
   * {@return the answer that the member is stopped} Give it only with proof, because a restore
   * counts the member as lost.
   */
  public static EtcdPresence stopped(String seen) {
    return new EtcdPresence(State.STOPPED, seen);
  }

  @Override
  public String toString() {
    String words =
        switch (state) {
          case RUNS -> "runs";
          case MAY_RUN -> "may run";
          case STOPPED -> "is stopped";
        };
    return Printable.line(seen.isEmpty() ? words : words + ": " + seen);
  }
}
