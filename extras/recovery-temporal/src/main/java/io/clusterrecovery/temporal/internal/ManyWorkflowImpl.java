package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.internal.stored.StoredTasks;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.temporal.activity.ActivityOptions;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.Async;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Begins clusters in their order, as many at once as was asked for. To change it, see {@link
 * ClusterWorkflowImpl}.
 */
public final class ManyWorkflowImpl implements ManyWorkflow {
  /**
   * Letters of what all clusters have ended with. Temporal takes no result or answer above 2 MB:
   * docs.temporal.io/self-hosted-guide/defaults.
   */
  private static final int ROOM = 1_000_000;

  private final RecoveryActivities activities =
      Workflow.newActivityStub(
          RecoveryActivities.class,
          ActivityOptions.newBuilder()
              .setStartToCloseTimeout(Duration.ofMinutes(5))
              .setHeartbeatTimeout(Pulse.SILENCE)
              .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(5).build())
              .build());

  private final Map<String, ClusterStatus> clusters = new LinkedHashMap<>();
  private final Set<String> children = new HashSet<>();
  private final Set<String> failed = new HashSet<>();
  private boolean paused;
  private boolean stopped;
  private int underWay;

  @Override
  public List<ClusterStatus> recover(SetRequest request) {
    request
        .clusters()
        .forEach(name -> clusters.put(name, ClusterStatus.of(name, "", State.WAITING, "")));
    List<Promise<Void>> begun = new ArrayList<>();
    for (String name : request.clusters()) {
      Workflow.await(() -> ends(request) || (!paused && underWay < request.atOnce()));
      if (ends(request)) {
        break;
      }
      underWay++;
      begun.add(
          recovered(name, request.options().getOrDefault(name, List.of())).thenApply(this::ended));
    }
    Promise.allOf(begun).get();
    return status();
  }

  private boolean ends(SetRequest request) {
    return stopped || failed.size() > request.failuresAllowed();
  }

  /**
   * Promises, and no thread for each cluster: at each event of the history every thread takes its
   * turn, so that whoever replays a large set would take longer than Temporal waits.
   */
  private Promise<ClusterStatus> recovered(String name, List<String> options) {
    return Async.function(activities::identify, name, options)
        .thenCompose(identity -> {
          children.add(name);
          return Async.function(child(identity)::recover, name, options)
              .exceptionally(failure -> failed(name, identity, failure));
        })
        .exceptionally(failure -> failed(name, "", failure));
  }

  private @Nullable Void ended(ClusterStatus status) {
    countFailure(status);
    clusters.put(status.cluster(), shortened(status, clusters.size()));
    underWay--;
    return null;
  }

  static ClusterStatus elsewhere(String name, String identity) {
    return ClusterStatus.of(
        name, identity, State.ELSEWHERE, "another recovery of this cluster is under way");
  }

  private static ClusterStatus failed(String name, String identity, Throwable failure) {
    return failure.getCause() instanceof WorkflowExecutionAlreadyStarted
        ? elsewhere(name, identity)
        : ClusterStatus.of(name, identity, State.STOPPED, ClusterWorkflowImpl.why(failure));
  }

  /**
   * {@return the status with its share of the room, if so many clusters have one} Tasks get it
   * first.
   */
  static ClusterStatus shortened(ClusterStatus ended, int clusters) {
    int room = ROOM / clusters;
    if (ended.said().length() <= room) {
      return ended;
    }
    String rest = "…\nTemporal has the rest: workflow " + ClusterWorkflow.ID + ended.identity();
    List<String> tasks = new ArrayList<>();
    for (String task : ended.remaining()) {
      tasks.add(task);
      if (RemainingTasks.after("", tasks).length() > room) {
        tasks.set(tasks.size() - 1, "Read the other tasks in that workflow's result.");
        break;
      }
    }
    String text = StoredTasks.withoutTasks(ended.said());
    int left = Math.max(0, room - RemainingTasks.after("", tasks).length());
    String said =
        RemainingTasks.after(text.substring(0, Math.min(left, text.length())) + rest, tasks);
    return ClusterStatus.of(ended.cluster(), ended.identity(), ended.state(), said);
  }

  /** It goes on if this workflow is ended by force. */
  private static ClusterWorkflow child(String identity) {
    return Workflow.newChildWorkflowStub(
        ClusterWorkflow.class,
        ChildWorkflowOptions.newBuilder()
            .setWorkflowId(ClusterWorkflow.ID + identity)
            .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
            .build());
  }

  @Override
  public void pause() {
    paused = true;
  }

  @Override
  public void go() {
    paused = false;
  }

  @Override
  public void stop() {
    stopped = true;
  }

  /** The clusters of a terminated set also tell a later set of the same name. */
  @Override
  public void tell(ClusterStatus status) {
    if (children.contains(status.cluster())) {
      ClusterStatus known = clusters.get(status.cluster());
      if (known != null && !known.ended()) {
        countFailure(status);
        // An end is shown only with the cluster's result, which has its report and its tasks.
        if (!status.ended()) {
          clusters.put(status.cluster(), status);
        }
      }
    }
  }

  private void countFailure(ClusterStatus status) {
    if (status.state() == State.STOPPED) {
      failed.add(status.cluster());
    } else {
      failed.remove(status.cluster());
    }
  }

  @Override
  public List<ClusterStatus> status() {
    return List.copyOf(clusters.values());
  }
}
