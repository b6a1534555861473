package io.clusterrecovery.temporal;

import io.clusterrecovery.temporal.internal.ClusterWorkflowImpl;
import io.clusterrecovery.temporal.internal.ManyWorkflowImpl;
import io.clusterrecovery.temporal.internal.SiteActivities;
import io.temporal.worker.Worker;

/**
 * Lets a worker of Temporal recover clusters. Run at least two, each on a machine that reaches all
 * hosts: if one dies, another goes on.
 */
public final class RecoveryWorker {
  private RecoveryWorker() {}

  /**
   * Registers all that a worker needs; the caller starts the worker.
   *
   * @param sites opens clusters by name
   */
  public static void register(Worker worker, ClusterSite.Directory sites) {
    worker.registerWorkflowImplementationTypes(ManyWorkflowImpl.class, ClusterWorkflowImpl.class);
    worker.registerActivitiesImplementations(new SiteActivities(sites));
  }
}
