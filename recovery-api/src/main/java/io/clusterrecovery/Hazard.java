package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.HazardEntry;

/**
 * A danger of a plan that needs consent. A run refuses it with {@link Code#HAZARD_NOT_ACCEPTED},
 * unless it carries out an accepted plan that shows this hazard, or a setter has named it.
 *
 * @param subject what is in danger, such as a member or a record
 * @param danger the sentence that the plan shows among its warnings
 * @param named whether a setter of the caller accepts it already
 */
public record Hazard(Kind kind, String subject, String danger, boolean named) {
  /** The kinds of danger. Plans store these names. */
  public enum Kind {
    /** A restore loses writes that another source would keep, such as the survivor's data. */
    AVOIDABLE_LOSS,
    /** A DNS record is taken from an address that nobody has called lost. */
    RECORD_IN_USE,
    /**
     * A new node's certificate request is approved, and no host shows that it is the node's own.
     */
    UNPROVEN_REQUEST
  }

  static Hazard of(HazardEntry entry) {
    return new Hazard(entry.kind(), entry.subject(), entry.danger(), entry.named());
  }

  @Override
  public String toString() {
    return Printable.line(kind + ": " + danger);
  }
}
