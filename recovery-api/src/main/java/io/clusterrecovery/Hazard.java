package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.HazardEntry;

/**
 * A danger of a plan. Unless the plan averts it, a run refuses it with {@link
 * Code#HAZARD_NOT_ACCEPTED}. It goes on if it carries out an accepted plan that shows this hazard,
 * or if a setter has named it.
 *
 * @param subject what is in danger, such as a member or a record
 * @param danger the sentence that the plan shows among its warnings
 * @param named whether a setter of the caller accepts it already
 * @param averted whether the plan removes the danger, or holds the controllers because of it
 */
public record Hazard(Kind kind, String subject, String danger, boolean named, boolean averted) {
  /** The kinds of danger. Plans store these names. */
  public enum Kind {
    /** A restore loses writes that another source would keep, such as the survivor's data. */
    AVOIDABLE_LOSS,
    /** A DNS record is taken from an address that nobody has called lost. */
    RECORD_IN_USE,
    /**
     * A new node's certificate request is approved, and no host shows that it is the node's own.
     */
    UNPROVEN_REQUEST,
    /** After the restore of a snapshot, controllers would erase a disk, or delete its claim. */
    DISK_ERASED,
    /** A disk is attached or mounted where the restored snapshot does not know it. */
    DISK_IN_USE,
    /** A controller would end a machine that the restored snapshot does not know. */
    MACHINE_ENDED,
    /** Access that was revoked after the restored snapshot works again. */
    ACCESS_RETURNS,
    /** Workers can reach the API although the controllers are held. */
    HOLD_BYPASSED
  }

  static Hazard of(HazardEntry entry) {
    return new Hazard(
        entry.kind(), entry.subject(), entry.danger(), entry.named(), entry.averted());
  }

  @Override
  public String toString() {
    return Printable.line(kind + ": " + danger);
  }
}
