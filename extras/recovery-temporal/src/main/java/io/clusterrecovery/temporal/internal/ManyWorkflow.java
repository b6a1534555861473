package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.temporal.ClusterStatus;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.List;

/** The recovery of a set of clusters. Its names are stored by Temporal, so they never change. */
@WorkflowInterface
public interface ManyWorkflow {

  @WorkflowMethod(name = "cluster-recovery/many")
  List<ClusterStatus> recover(SetRequest request);

  /** No further cluster begins until {@link #go}. */
  @SignalMethod(name = "pause")
  void pause();

  @SignalMethod(name = "go")
  void go();

  /** No further cluster begins; those that are under way end by themselves. */
  @SignalMethod(name = "stop")
  void stop();

  /** A cluster's own workflow tells what has changed. */
  @SignalMethod(name = "tell")
  void tell(ClusterStatus status);

  @QueryMethod(name = "status")
  List<ClusterStatus> status();
}
