package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterStatus;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** The recovery of one cluster. Its names are stored by Temporal, so they never change. */
@WorkflowInterface
public interface ClusterWorkflow {
  /** Begins the id of each such workflow; the cluster's identity follows. */
  String ID = "cluster-recovery/";

  @WorkflowMethod(name = "cluster-recovery/one")
  ClusterStatus recover(String cluster);

  /** {@return the plan that waits for approval, or nothing} */
  @QueryMethod(name = "plan")
  String plan();

  @UpdateMethod(name = "approve")
  void approve(Approval approval);

  /** Refuses an approval that does not fit the plan; nothing is stored then. */
  @UpdateValidatorMethod(updateName = "approve")
  void check(Approval approval);
}
