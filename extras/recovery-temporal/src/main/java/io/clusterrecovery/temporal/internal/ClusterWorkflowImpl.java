package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.internal.RecoveryActivities.Planned;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Plans, waits for a person, and recovers.
 *
 * <p>Workers of this release also go on with workflows that an earlier one has begun: they replay
 * the history, and it must ask for the same activities, signals and children in the same order. So
 * put each step that is new, gone or moved behind {@code Workflow.getVersion("what changes",
 * Workflow.DEFAULT_VERSION, 1)}: {@code DEFAULT_VERSION} means the old way. Keep the old way, and
 * add a history of the new one to the recorded ones.
 *
 * <p>Workers of both releases may run at the same time. A payload can get a new field: older
 * workers ignore it. Newer ones read null in its place, if an older one has sent the payload.
 */
public final class ClusterWorkflowImpl implements ClusterWorkflow {
  private static final Duration LIMIT = Duration.ofHours(12);

  private final RecoveryActivities looks =
      Workflow.newActivityStub(
          RecoveryActivities.class,
          ActivityOptions.newBuilder()
              .setStartToCloseTimeout(Duration.ofMinutes(15))
              .setHeartbeatTimeout(Pulse.SILENCE)
              .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(5).build())
              .build());

  private final RecoveryActivities work =
      Workflow.newActivityStub(
          RecoveryActivities.class,
          ActivityOptions.newBuilder()
              .setStartToCloseTimeout(LIMIT)
              .setHeartbeatTimeout(Pulse.SILENCE)
              .setRetryOptions(
                  RetryOptions.newBuilder().setMaximumInterval(Duration.ofSeconds(10)).build())
              .build());

  private @Nullable Planned planned;
  private @Nullable Approval approval;

  @Override
  public ClusterStatus recover(String cluster) {
    try {
      return ended(cluster, State.DONE, recovered(cluster));
    } catch (ActivityFailure e) {
      return ended(cluster, State.STOPPED, why(e));
    }
  }

  /** {@return what a worker has told of a failure, or else Temporal} */
  static String why(Throwable failure) {
    return failure.getCause() instanceof ApplicationFailure told
        ? String.valueOf(told.getOriginalMessage())
        : String.valueOf(failure.getMessage());
  }

  private String recovered(String cluster) {
    tell(status(cluster, State.PLANNING, ""));
    Planned plan = looks.plan(cluster);
    if (!plan.begun()) {
      planned = plan;
      tell(
          new ClusterStatus(
              cluster, identity(), State.NEEDS_APPROVAL, "", plan.fingerprint(), plan.vouched()));
      Workflow.await(() -> approval != null);
    }
    tell(status(cluster, State.RECOVERING, ""));
    return work.recover(cluster, approval);
  }

  private static ClusterStatus ended(String cluster, State state, String said) {
    tell(status(cluster, state, ""));
    return status(cluster, state, said);
  }

  private static ClusterStatus status(String cluster, State state, String said) {
    return ClusterStatus.of(cluster, identity(), state, said);
  }

  private static String identity() {
    return Workflow.getInfo().getWorkflowId().substring(ID.length());
  }

  /**
   * Tells whoever has begun it, if it was not begun by itself. Long texts stay here: what is told
   * of a thousand clusters must fit into one answer.
   */
  private static void tell(ClusterStatus status) {
    Workflow.getInfo()
        .getParentWorkflowId()
        .ifPresent(id -> Workflow.newExternalWorkflowStub(ManyWorkflow.class, id).tell(status));
  }

  @Override
  public String plan() {
    return planned == null || approval != null ? "" : planned.text();
  }

  @Override
  public void approve(Approval given) {
    approval = given;
  }

  @Override
  public void check(Approval given) {
    Planned plan = planned;
    if (plan == null) {
      throw new IllegalArgumentException("there is no plan that waits for approval");
    }
    if (!plan.fingerprint().equals(given.fingerprint())) {
      throw new IllegalArgumentException(
          "the plan has the fingerprint " + plan.fingerprint() + ": read it again");
    }
    List<String> missing =
        plan.vouched().stream().filter(claim -> !given.confirmed().contains(claim)).toList();
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException("confirm also: " + String.join("; ", missing));
    }
  }
}
