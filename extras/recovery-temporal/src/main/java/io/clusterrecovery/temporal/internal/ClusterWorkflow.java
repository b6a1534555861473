package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.WaitingPlan;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recovery of one cluster. Its names are stored by Temporal, so they never change. */
@WorkflowInterface
public interface ClusterWorkflow {
  /** Begins the id of each such workflow; the cluster's identity follows. */
  String ID = "cluster-recovery/";

  /** The options are null if an earlier release has begun the workflow. */
  @WorkflowMethod(name = "cluster-recovery/one")
  ClusterStatus recover(String cluster, @Nullable List<String> options);

  /** {@return what the cluster has last told its set, or has tried to} */
  @QueryMethod(name = "status")
  @Nullable ClusterStatus status();

  @QueryMethod(name = "waitingPlan")
  @Nullable WaitingPlan waitingPlan();

  /** {@return the plan that waits for approval, or nothing} */
  @QueryMethod(name = "plan")
  String plan();

  @UpdateMethod(name = "approve")
  void approve(Approval approval);

  /** Refuses an approval that does not fit the plan; nothing is stored then. */
  @UpdateValidatorMethod(updateName = "approve")
  void check(Approval approval);

  @UpdateMethod(name = "decline")
  void decline(String by, String reason);

  @UpdateValidatorMethod(updateName = "decline")
  void checkDecline(String by, String reason);
}
