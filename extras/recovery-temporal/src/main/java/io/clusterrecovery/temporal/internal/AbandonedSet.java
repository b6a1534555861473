package io.clusterrecovery.temporal.internal;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.RecoveryRequest;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.failure.ApplicationFailure;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A set that was terminated, or has ended in another way without a result. It hears from its
 * clusters no more. Its history names their workflows, and these answer for themselves.
 */
public final class AbandonedSet {
  private final WorkflowClient client;
  private final Map<String, ClusterStatus> clusters = new LinkedHashMap<>();

  /** The names of clusters, by the event that has asked for their workflow. */
  private final Map<Long, String> names = new HashMap<>();

  private AbandonedSet(WorkflowClient client) {
    this.client = client;
  }

  /** {@return how far each cluster is; empty if the set still runs, or has a result} */
  public static Optional<List<ClusterStatus>> of(WorkflowClient client, String id) {
    WorkflowExecutionStatus status = client.newUntypedWorkflowStub(id).describe().getStatus();
    if (status == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING
        || status == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_COMPLETED) {
      return Optional.empty();
    }
    AbandonedSet set = new AbandonedSet(client);
    client.fetchHistory(id).getEvents().forEach(set::read);
    return Optional.of(List.copyOf(set.clusters.values()));
  }

  private void read(HistoryEvent event) {
    if (event.hasWorkflowExecutionStartedEventAttributes()) {
      first(event.getWorkflowExecutionStartedEventAttributes().getInput(), RecoveryRequest.class)
          .clusters()
          .forEach(name ->
              put(
                  ClusterStatus.of(
                      name,
                      "",
                      State.WAITING,
                      "The set has ended. Start this cluster in another set.")));
    } else if (event.hasStartChildWorkflowExecutionInitiatedEventAttributes()) {
      names.put(
          event.getEventId(),
          first(
              event.getStartChildWorkflowExecutionInitiatedEventAttributes().getInput(),
              String.class));
    } else if (event.hasStartChildWorkflowExecutionFailedEventAttributes()) {
      var failed = event.getStartChildWorkflowExecutionFailedEventAttributes();
      put(
          ManyWorkflowImpl.elsewhere(
              name(failed.getInitiatedEventId()), identity(failed.getWorkflowId())));
    } else if (event.hasChildWorkflowExecutionStartedEventAttributes()) {
      var started = event.getChildWorkflowExecutionStartedEventAttributes();
      put(ask(name(started.getInitiatedEventId()), started.getWorkflowExecution()));
    }
  }

  private ClusterStatus ask(String name, WorkflowExecution execution) {
    String identity = identity(execution.getWorkflowId());
    WorkflowStub cluster =
        client.newUntypedWorkflowStub(
            WorkflowTargetOptions.newBuilder().setWorkflowExecution(execution).build());
    try {
      if (cluster.describe().getStatus()
          != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
        return cluster.getResult(ClusterStatus.class);
      }
      return Optional.ofNullable(cluster.query("status", ClusterStatus.class))
          .orElseGet(() -> ClusterStatus.of(name, identity, State.PLANNING, ""));
    } catch (WorkflowFailedException e) {
      return ClusterStatus.of(
          name,
          identity,
          State.STOPPED,
          e.getCause() instanceof ApplicationFailure told
              ? told.getOriginalMessage()
              : "Its workflow was ended by force. Start this cluster in another set.");
    } catch (WorkflowNotFoundException e) {
      return ClusterStatus.of(name, identity, State.UNKNOWN, "Temporal has deleted its history.");
    }
  }

  private void put(ClusterStatus status) {
    clusters.put(status.cluster(), status);
  }

  private String name(long event) {
    return requireNonNull(names.get(event));
  }

  private static String identity(String workflow) {
    return workflow.substring(ClusterWorkflow.ID.length());
  }

  private <T> T first(Payloads input, Class<T> type) {
    return client.getOptions().getDataConverter().fromPayloads(0, Optional.of(input), type, type);
  }
}
