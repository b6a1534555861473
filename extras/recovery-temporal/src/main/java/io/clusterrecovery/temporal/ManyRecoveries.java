package io.clusterrecovery.temporal;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.temporal.internal.AbandonedSet;
import io.clusterrecovery.temporal.internal.ClusterWorkflow;
import io.clusterrecovery.temporal.internal.ManyWorkflow;
import io.clusterrecovery.temporal.internal.SetRequest;
import io.clusterrecovery.temporal.internal.WorkInProgress;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.List;
import java.util.Map;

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
    return start(client, queue, id, request, Map.of());
  }

  /**
   * {@return a new set, as above, whose clusters have options}
   *
   * @param options by a cluster's name, what is known only of this outage, such as {@code --lost}
   *     and {@code master-1}. The workers' {@link ClusterSite.Directory} gets them. Temporal stores
   *     them, so they must hold no secret
   */
  public static ManyRecoveries start(
      WorkflowClient client,
      String queue,
      String id,
      RecoveryRequest request,
      Map<String, List<String>> options) {
    ManyWorkflow many =
        client.newWorkflowStub(
            ManyWorkflow.class,
            WorkflowOptions.newBuilder()
                .setTaskQueue(queue)
                .setWorkflowId(id)
                .setWorkflowTaskTimeout(REPLAY)
                .build());
    WorkflowClient.start(
        many::recover,
        new SetRequest(request.clusters(), request.atOnce(), request.failuresAllowed(), options));
    return of(client, id);
  }

  /** {@return recoveries that were started under that name} */
  public static ManyRecoveries of(WorkflowClient client, String id) {
    return new ManyRecoveries(client, id);
  }

  /**
   * {@return how far each cluster is, with the plans that wait for approval, and the step and the
   * wait of those that are recovered} If the set was terminated, its clusters answer for
   * themselves.
   */
  public List<ClusterStatus> status() {
    return states().stream().map(this::withText).toList();
  }

  private List<ClusterStatus> states() {
    return AbandonedSet.of(client, id).orElseGet(() -> many().status());
  }

  private ClusterStatus withText(ClusterStatus cluster) {
    return switch (cluster.state()) {
      case NEEDS_APPROVAL -> cluster.saying(one(cluster).plan());
      case PLANNING, RECOVERING -> cluster.saying(WorkInProgress.of(client, cluster));
      default -> cluster;
    };
  }

  private ClusterWorkflow one(ClusterStatus cluster) {
    return client.newWorkflowStub(ClusterWorkflow.class, ClusterWorkflow.ID + cluster.identity());
  }

  private ClusterStatus begun(String cluster) {
    return states().stream()
        .filter(each -> each.cluster().equals(cluster) && !each.identity().isEmpty())
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("cluster " + cluster + " has not begun"));
  }

  /** {@return the workflow of a cluster, also if another set has begun it} */
  private ClusterWorkflow underWay(String cluster) {
    ClusterStatus status = begun(cluster);
    if (status.ended() && status.state() != ClusterStatus.State.ELSEWHERE) {
      throw new IllegalArgumentException("the recovery of cluster " + cluster + " has ended");
    }
    return one(status);
  }

  /**
   * {@return the plan that waits for approval, with everything that it has found}
   *
   * @param cluster its name
   * @throws IllegalArgumentException if no plan of that cluster waits
   */
  public WaitingPlan plan(String cluster) {
    WaitingPlan plan = underWay(cluster).waitingPlan();
    if (plan == null) {
      throw new IllegalArgumentException("no plan of cluster " + cluster + " waits for approval");
    }
    return plan;
  }

  /**
   * Approves the plan of one cluster.
   *
   * @param cluster its name
   * @throws IllegalArgumentException if that cluster has not begun
   * @throws io.temporal.client.WorkflowUpdateException if the approval does not fit the plan
   */
  public void approve(String cluster, Approval approval) {
    one(begun(cluster)).approve(approval);
  }

  /**
   * Declines the plan of one cluster. Its recovery ends, and the next cluster gets its place.
   *
   * @param cluster its name
   * @param by who declines it
   * @param reason why, or empty
   * @throws IllegalArgumentException if that cluster has not begun, or has ended
   * @throws io.temporal.client.WorkflowUpdateException if no plan waits for approval
   */
  public void decline(String cluster, String by, String reason) {
    underWay(cluster).decline(requireNonNull(by, "by"), requireNonNull(reason, "reason"));
  }

  /** Lets no further cluster begin until {@link #go()}. */
  public void pause() {
    many().pause();
  }

  /** Lets clusters begin again after {@link #pause()}. */
  public void go() {
    many().go();
  }

  /**
   * Lets no further cluster begin. Those that are under way go on, and each plan that waits must
   * still be approved or declined.
   */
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
