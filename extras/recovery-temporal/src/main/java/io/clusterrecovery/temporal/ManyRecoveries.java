package io.clusterrecovery.temporal;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.temporal.internal.ClusterWorkflow;
import io.clusterrecovery.temporal.internal.ManyWorkflow;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Starts, watches and approves the recoveries of many clusters. Thread-safe. */
public final class ManyRecoveries {
  /** A busy worker needs some seconds to read the history of a thousand clusters. */
  private static final Duration REPLAY = Duration.ofMinutes(1);

  private final WorkflowClient client;
  private final String id;

  private ManyRecoveries(WorkflowClient client, String id) {
    this.client = requireNonNull(client, "client");
    this.id = requireNonNull(id, "id");
  }

  /**
   * Starts recoveries.
   *
   * @param queue the task queue of the workers
   * @param id a name for the whole, such as {@code region-eu-1}
   */
  public static ManyRecoveries start(
      WorkflowClient client, String queue, String id, RecoveryRequest request) {
    ManyWorkflow many =
        client.newWorkflowStub(
            ManyWorkflow.class,
            WorkflowOptions.newBuilder()
                .setTaskQueue(queue)
                .setWorkflowId(id)
                .setWorkflowTaskTimeout(REPLAY)
                .build());
    WorkflowClient.start(many::recover, request);
    return of(client, id);
  }

  /** {@return recoveries that were started under that name} */
  public static ManyRecoveries of(WorkflowClient client, String id) {
    return new ManyRecoveries(client, id);
  }

  /**
   * {@return how far each cluster is, with the plans that wait for approval, and the step and the
   * wait of those that are recovered}
   */
  public List<ClusterStatus> status() {
    return many().status().stream().map(this::withText).toList();
  }

  private ClusterStatus withText(ClusterStatus cluster) {
    return switch (cluster.state()) {
      case NEEDS_APPROVAL -> cluster.saying(one(cluster).plan());
      case RECOVERING -> cluster.saying(progress(cluster));
      default -> cluster;
    };
  }

  private ClusterWorkflow one(ClusterStatus cluster) {
    return client.newWorkflowStub(ClusterWorkflow.class, ClusterWorkflow.ID + cluster.identity());
  }

  /** What the worker last told. */
  private String progress(ClusterStatus cluster) {
    DescribeWorkflowExecutionRequest request =
        DescribeWorkflowExecutionRequest.newBuilder()
            .setNamespace(client.getOptions().getNamespace())
            .setExecution(
                WorkflowExecution.newBuilder()
                    .setWorkflowId(ClusterWorkflow.ID + cluster.identity()))
            .build();
    return client
        .getWorkflowServiceStubs()
        .blockingStub()
        .describeWorkflowExecution(request)
        .getPendingActivitiesList()
        .stream()
        .filter(PendingActivityInfo::hasHeartbeatDetails)
        .map(activity -> text(activity.getHeartbeatDetails()))
        .findFirst()
        .orElse("");
  }

  private String text(Payloads told) {
    return client
        .getOptions()
        .getDataConverter()
        .fromPayloads(0, Optional.of(told), String.class, String.class);
  }

  /**
   * Approves the plan of one cluster.
   *
   * @param cluster its name
   * @throws IllegalArgumentException if that cluster has not begun
   * @throws io.temporal.client.WorkflowUpdateException if the approval does not fit the plan
   */
  public void approve(String cluster, Approval approval) {
    ClusterStatus begun =
        many().status().stream()
            .filter(each -> each.cluster().equals(cluster) && !each.identity().isEmpty())
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("cluster " + cluster + " has not begun"));
    one(begun).approve(approval);
  }

  /** Lets no further cluster begin until {@link #go()}. */
  public void pause() {
    many().pause();
  }

  /** Lets clusters begin again after {@link #pause()}. */
  public void go() {
    many().go();
  }

  /** Lets no further cluster begin. Those that are under way end by themselves. */
  public void stop() {
    many().stop();
  }

  /** {@return how each cluster has ended} Waits until none is under way any more. */
  public List<ClusterStatus> await() {
    return List.of(WorkflowStub.fromTyped(many()).getResult(ClusterStatus[].class));
  }

  private ManyWorkflow many() {
    return client.newWorkflowStub(ManyWorkflow.class, id);
  }
}
