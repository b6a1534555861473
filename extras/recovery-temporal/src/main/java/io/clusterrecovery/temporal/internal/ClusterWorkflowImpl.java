package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.WaitingPlan;
import io.clusterrecovery.temporal.internal.RecoveryActivities.Planned;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.TimeoutFailure;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
  private static final String NO_PLAN = "there is no plan that waits for approval";

  /** For workers that die. {@link SiteActivities} gives up sooner on one that fails. */
  private static final int MOST_ATTEMPTS = 100;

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
                  RetryOptions.newBuilder()
                      .setMaximumInterval(Duration.ofSeconds(10))
                      .setMaximumAttempts(MOST_ATTEMPTS)
                      .build())
              .build());

  private @Nullable Planned planned;
  private @Nullable Approval approval;
  private @Nullable String declined;
  private @Nullable ClusterStatus told;

  @Override
  public ClusterStatus recover(String cluster, @Nullable List<String> options) {
    try {
      tell(status(cluster, State.PLANNING, ""));
      Planned plan = looks.plan(cluster, options);
      if (!plan.begun()) {
        awaitDecision(cluster, plan);
      }
      if (declined != null) {
        return ended(cluster, State.DECLINED, declined);
      }
      tell(status(cluster, State.RECOVERING, ""));
      return ended(cluster, State.DONE, work.recover(cluster, approval, options));
    } catch (ActivityFailure e) {
      return ended(cluster, State.STOPPED, why(e));
    }
  }

  /** {@return what a worker has told of a failure, or else Temporal} */
  static String why(Throwable failure) {
    if (failure.getCause() instanceof TimeoutFailure) {
      return "The last worker has not answered in time. Check the workers, then start the cluster again.";
    }
    return failure.getCause() instanceof ApplicationFailure told
        ? String.valueOf(told.getOriginalMessage())
        : String.valueOf(failure.getMessage());
  }

  private void awaitDecision(String cluster, Planned plan) {
    planned = plan;
    tell(
        new ClusterStatus(
            cluster, identity(), State.NEEDS_APPROVAL, "", plan.fingerprint(), plan.vouched()));
    Workflow.await(() -> waiting() == null);
  }

  private @Nullable Planned waiting() {
    return approval == null && declined == null ? planned : null;
  }

  private ClusterStatus ended(String cluster, State state, String said) {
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
   * Tells the set that has begun this cluster, if there is one. Long texts stay here: what is told
   * of a thousand clusters must fit into one answer.
   */
  private void tell(ClusterStatus status) {
    told = status;
    try {
      Workflow.getInfo()
          .getParentWorkflowId()
          .ifPresent(id -> Workflow.newExternalWorkflowStub(ManyWorkflow.class, id).tell(status));
    } catch (ApplicationFailure | SignalExternalWorkflowException e) {
      // SDK 1.32 throws the first of these for a closed workflow, and documents the second.
      // No version is asked for: earlier releases ended the workflow here, so none goes on.
      Workflow.getLogger(ClusterWorkflowImpl.class)
          .info("The set of {} has ended. The cluster goes on alone.", status.cluster());
    }
  }

  @Override
  public @Nullable ClusterStatus status() {
    return told;
  }

  @Override
  public String plan() {
    Planned plan = waiting();
    return plan == null ? "" : plan.text();
  }

  @Override
  public @Nullable WaitingPlan waitingPlan() {
    Planned plan = waiting();
    return plan == null
        ? null
        : new WaitingPlan(
            plan.fingerprint(),
            plan.vouched(),
            Objects.requireNonNullElse(plan.details(), plan.text()),
            Objects.requireNonNullElse(plan.json(), ""));
  }

  @Override
  public void approve(Approval given) {
    if (declined != null) { // in the same workflow task
      throw ApplicationFailure.newNonRetryableFailure(NO_PLAN, "NO_PLAN");
    }
    approval = given;
  }

  /** A client that has lost the answer may send its approval again. */
  @Override
  public void check(Approval given) {
    Planned plan = planned;
    if (plan == null || declined != null) {
      throw new IllegalArgumentException(NO_PLAN);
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

  @Override
  public void decline(String by, String reason) {
    checkDecline(by, reason); // an approval may have come in the same workflow task
    declined = "%s has declined the plan%s".formatted(by, reason.isBlank() ? "." : ": " + reason);
  }

  @Override
  public void checkDecline(String by, String reason) {
    if (waiting() == null) {
      throw ApplicationFailure.newNonRetryableFailure(NO_PLAN, "NO_PLAN");
    }
  }
}
