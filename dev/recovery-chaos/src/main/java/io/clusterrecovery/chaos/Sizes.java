package io.clusterrecovery.chaos;

import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;

/**
 * The load that recoveries of simulated clusters put on Temporal and on their one worker.
 *
 * @param clusters how many there were
 * @param seconds from the start of the set to its end
 * @param heap the most that lived in the worker's heap, in bytes
 * @param events how many events the history of the set has
 * @param history how many bytes it has
 * @param ofOne how many bytes the history of one cluster has
 * @param database how many bytes the server's database has grown by
 */
record Sizes(
    int clusters, double seconds, long heap, long events, long history, long ofOne, long database) {

  /** Asks the server for the histories of a set that has ended, and of one of its clusters. */
  static Sizes of(
      WorkflowClient client,
      String set,
      String identity,
      int clusters,
      double seconds,
      long heap,
      long database) {
    WorkflowExecutionInfo all = info(client, set);
    WorkflowExecutionInfo one = info(client, "cluster-recovery/" + identity);
    return new Sizes(
        clusters,
        seconds,
        heap,
        all.getHistoryLength(),
        all.getHistorySizeBytes(),
        one.getHistorySizeBytes(),
        database);
  }

  private static WorkflowExecutionInfo info(WorkflowClient client, String id) {
    return client
        .getWorkflowServiceStubs()
        .blockingStub()
        .describeWorkflowExecution(
            DescribeWorkflowExecutionRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setExecution(WorkflowExecution.newBuilder().setWorkflowId(id))
                .build())
        .getWorkflowExecutionInfo();
  }

  @Override
  public String toString() {
    return """
    %,d clusters in %.0f s
    live heap of the worker  %,.1f MB
    history of the set       %,d events, %,.1f MB
    history of a cluster     %,.1f KB
    growth of the database   %,.1f MB\
    """
        .formatted(
            clusters, seconds, heap / 1e6, events, history / 1e6, ofOne / 1e3, database / 1e6);
  }
}
