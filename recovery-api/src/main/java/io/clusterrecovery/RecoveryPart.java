package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.Goal;

/** The parts of a {@link LostMastersRecovery}; their {@link #title()}s are its steps' names. */
public enum RecoveryPart {
  /** Restores quorum on the survivor, after a preflight and a safety snapshot. */
  RESTORE("restore quorum"),
  /** Waits until the API and its controllers work. */
  API("wait for the API"),
  /** Removes objects of lost masters that would disturb the new ones. */
  FORGETTING("forget lost masters"),
  /** Gets the new master hosts. */
  MASTERS("get new masters"),
  /** Approves the certificate requests of the new masters. */
  APPROVAL("approve certificate requests"),
  /** Waits until the nodes of the new masters are Ready. */
  NODES("wait for the nodes"),
  /** Points DNS names to the current masters. */
  DNS("correct DNS"),
  /** Adds the new masters to the load balancer, and removes the lost ones. */
  BALANCER("correct the load balancer"),
  /** Adds the new masters to etcd. */
  GROWTH("grow etcd"),
  /** Makes operators redeploy the components that depend on etcd's members. */
  OPERATORS("redeploy operators"),
  /** Cleans up after the restore, and checks the cluster. */
  CLEANING("clean the cluster"),
  /** Saves the recovered etcd, in a backup or as a plain snapshot. */
  BACKUP("take a fresh backup");

  private final String title;

  RecoveryPart(String title) {
    this.title = title;
  }

  /** Neither operators nor cleaning may prevent the fresh backup. */
  OnFailure onFailure() {
    return switch (this) {
      case OPERATORS -> OnFailure.FINISH_FIRST;
      case CLEANING -> OnFailure.LEAVE_TASK;
      default -> OnFailure.STOP;
    };
  }

  /** {@return a step of this part, which states the part's goal if it has one} */
  RecoveryStep<?> stating(RecoveryStep<?> step) {
    return switch (this) {
      case API -> Goal.API.statedBy(step);
      case NODES -> Goal.NODES.statedBy(step);
      case GROWTH -> Goal.NEW_VOTERS.statedBy(step);
      default -> step;
    };
  }

  /** {@return the name of the step} */
  public String title() {
    return title;
  }
}
