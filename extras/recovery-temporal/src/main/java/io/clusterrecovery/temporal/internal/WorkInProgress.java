package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.temporal.ClusterStatus;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.failure.v1.Failure;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads from Temporal what the worker of a cluster does now, and how its last attempt failed. */
public final class WorkInProgress {
  private WorkInProgress() {}

  /** {@return that in words; empty if no worker has told anything} */
  public static String of(WorkflowClient client, ClusterStatus cluster) {
    DescribeWorkflowExecutionRequest request =
        DescribeWorkflowExecutionRequest.newBuilder()
            .setNamespace(client.getOptions().getNamespace())
            .setExecution(
                WorkflowExecution.newBuilder()
                    .setWorkflowId(ClusterWorkflow.ID + cluster.identity()))
            .build();
    List<String> lines = new ArrayList<>();
    for (PendingActivityInfo work :
        client
            .getWorkflowServiceStubs()
            .blockingStub()
            .describeWorkflowExecution(request)
            .getPendingActivitiesList()) {
      if (work.hasHeartbeatDetails()) {
        lines.add(
            client
                .getOptions()
                .getDataConverter()
                .fromPayloads(
                    0, Optional.of(work.getHeartbeatDetails()), String.class, String.class));
      }
      if (work.hasLastFailure()) {
        lines.add(
            "This is attempt %s. The one before has failed: %s"
                .formatted(work.getAttempt(), why(work.getLastFailure())));
      }
    }
    return String.join("\n", lines);
  }

  private static String why(Failure failure) {
    return failure.hasTimeoutFailureInfo()
        ? "its worker has not answered in time."
        : failure.getMessage();
  }
}
