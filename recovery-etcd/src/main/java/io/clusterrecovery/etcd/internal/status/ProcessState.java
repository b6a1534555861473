package io.clusterrecovery.etcd.internal.status;

/** Whether a member's etcd runs, the most alive state first. */
public enum ProcessState {
  /** It has passed a linearizable read. */
  SERVES,
  /** It answers clients, and has not passed such a read. */
  ANSWERS,
  /** It has its log open, and has not answered, as after a start without quorum. */
  RUNS,
  /** Its supervisor is about to start it, and no crash is known. */
  STARTING,
  CRASHES,
  STOPPED,
  /** A run of this SDK keeps it from starting. */
  FENCED,
  NOT_INSTALLED,
  UNKNOWN;

  public boolean answers() {
    return this == SERVES || this == ANSWERS;
  }

  public boolean runs() {
    return answers() || this == RUNS;
  }
}
