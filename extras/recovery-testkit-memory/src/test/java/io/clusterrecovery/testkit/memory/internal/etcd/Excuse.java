package io.clusterrecovery.testkit.memory.internal.etcd;

/**
 * Each case in which an oracle lets a harm or a failure pass. {@code dev/simulation.md} says for
 * each why no program could know better, and {@link CommandOracleTest} keeps that list complete.
 */
enum Excuse {
  UNKNOWN_HOST,
  OUT_OF_REACH,
  RETURN_AFTER_THE_GATE,
  RETURN_AFTER_THE_START,
  OLD_ID_GONE,
  FORCED_MEANWHILE,
  STARTED_BEFORE_ITS_WIPE,
  CHOSEN_CLUSTER,
  OVERTAKEN,
  REPORT_OF_THE_PAST,
  FAULT_SINCE_THE_PLAN,
  LATER_STEP,
  DAMAGE_AFTER_THE_SWAP,
  CLOSED_PEER_PORT,
  QUORUM_FIRST,
  UNREADABLE_WRITES,
  GIVEN_UP_EARLIER,
  REWIND_UNDER_LOAD,
  REWIND_AFTER_RESTORE,
  OUTSIDE_THE_SCOPE;

  /** {@return the condition} The call gives it this name, by which a reader finds all its uses. */
  boolean when(boolean condition) {
    return condition;
  }
}
