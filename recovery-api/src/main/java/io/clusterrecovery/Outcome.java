package io.clusterrecovery;

/** The outcome of a step, a change or a wait. */
public enum Outcome {
  /** It succeeded. */
  DONE,
  /** It succeeded, and nothing had to be changed. */
  UNCHANGED,
  /** It did not start. */
  REFUSED,
  /** It failed. */
  FAILED,
  /** It reached its limit. */
  TIMED_OUT,
  /** It was not reached, because an earlier step did not succeed. */
  NOT_REACHED;

  /**
   * {@return the exit status for a command that ends in this way} 0 for success, 4 if it was
   * refused, and 5 if it failed, reached its limit or did not get there.
   */
  public int exitStatus() {
    return switch (this) {
      case DONE, UNCHANGED -> 0;
      case REFUSED -> 4;
      case FAILED, TIMED_OUT, NOT_REACHED -> 5;
    };
  }

  static Outcome of(RecoveryException failure) {
    if (failure instanceof RefusedException) {
      return REFUSED;
    }
    return failure instanceof TimedOutException ? TIMED_OUT : FAILED;
  }
}
