package io.clusterrecovery;

import java.util.EnumSet;
import java.util.Set;

/** The effect of a step's failure on its run. */
enum OnFailure {
  /** The run ends with the failure, at the first step that needs this one. */
  STOP,

  /** Later steps run, and then the run ends with the failure. */
  FINISH_FIRST,

  /** Later steps run, and the failure becomes a task for people. The step is optional. */
  LEAVE_TASK;

  /** The person has stopped the run, or the run may not go on. */
  private static final Set<Code> ENDING =
      EnumSet.of(
          Code.INTERRUPTED,
          Code.NOT_CONFIRMED,
          Code.JOURNAL_UNUSABLE,
          Code.JOURNAL_LOCKED,
          Code.HOST_LOCKED,
          Code.RUN_ENDED);

  /** The step needs a newly accepted plan. */
  private static final Set<Code> NOT_ACCEPTED =
      EnumSet.of(Code.PLAN_DRIFTED, Code.PLAN_OF_OTHER_VERSION);

  /** A host that was declared lost may be running. Such a run is no success. */
  private static final Set<Code> ALARMING =
      EnumSet.of(Code.LOST_MEMBER_ALIVE, Code.CONCURRENT_CHANGE);

  /** {@return whether this failure also stops the steps that do not need the failed one} */
  static boolean endsEachStep(Code code) {
    return ENDING.contains(code);
  }

  /** {@return what a failure with this code means} */
  OnFailure with(Code code) {
    if (this == STOP || ENDING.contains(code) || NOT_ACCEPTED.contains(code)) {
      return STOP;
    }
    return ALARMING.contains(code) ? FINISH_FIRST : this;
  }
}
