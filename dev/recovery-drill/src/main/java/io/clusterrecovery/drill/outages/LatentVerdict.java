package io.clusterrecovery.drill.outages;

import io.clusterrecovery.site.RecoveryReadiness;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Compares a check with the recovery that followed. */
enum LatentVerdict {
  /** The check said "not ready" for this recovery, and it did not succeed. */
  PREDICTED,
  /** It did not succeed, for a cause that the check listed as not proven. */
  LISTED,
  /** The check found no obstacle, and the recovery succeeded. */
  HARMLESS,
  /** The check said "not proven" for this recovery, and it succeeded. */
  CAUTIOUS,
  /** The check found an obstacle, and the recovery succeeded. */
  NEEDLESS,
  /** The recovery did not succeed, and the check had not said so. */
  MISSED;

  /**
   * Judges one fault.
   *
   * @param check empty if it could not be made, which raises an alarm too
   */
  static LatentVerdict of(
      LatentFault fault,
      LatentDisaster disaster,
      Optional<RecoveryReadiness> check,
      boolean recovered) {
    RecoveryReadiness.Answer cell =
        check
            .map(made -> made.answer(disaster.checked, CheckedLab.SURVIVOR))
            .orElse(RecoveryReadiness.Answer.NOT_READY);
    if (cell == RecoveryReadiness.Answer.NOT_PROVEN) {
      return recovered ? CAUTIOUS : LISTED;
    }
    if (cell != RecoveryReadiness.Answer.READY) {
      return recovered ? NEEDLESS : PREDICTED;
    }
    if (recovered) {
      return HARMLESS;
    }
    return check.orElseThrow().findings(RecoveryReadiness.Answer.NOT_PROVEN).stream()
            .anyMatch(one -> fault.listedAs().equals(Optional.of(one.code())))
        ? LISTED
        : MISSED;
  }

  /** {@return whether none was missed, and at most one in ten "not ready" was needless} */
  static boolean meetsGoal(List<LatentVerdict> all) {
    return !all.contains(MISSED)
        && 9 * Collections.frequency(all, NEEDLESS) <= Collections.frequency(all, PREDICTED);
  }
}
