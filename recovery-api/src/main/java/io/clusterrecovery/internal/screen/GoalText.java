package io.clusterrecovery.internal.screen;

import io.clusterrecovery.internal.shared.plan.Goal;
import java.util.Collection;
import java.util.List;

/** Says what works after a run. */
public final class GoalText {
  private GoalText() {}

  /** {@return a sentence for each goal} Without a change, only a rollback has something to tell. */
  public static List<String> of(Collection<Goal> goals, boolean changed) {
    if (!changed) {
      // A rollback ends its run and frees that run's hosts, also if it lists no change.
      return goals.contains(Goal.ROLLED_BACK)
          ? List.of("The run is rolled back. etcd's data needed no change.")
          : List.of();
    }
    return goals.stream()
        .distinct()
        .sorted()
        .map(GoalText::of)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private static String of(Goal goal) {
    return switch (goal) {
      case QUORUM -> "etcd has quorum.";
      case MEMBERS_LEFT -> "The old members have left etcd.";
      case CLUSTER_DISCARDED -> "The unwanted cluster is stopped. Diagnose again.";
      case MASTERS_REJOINED -> "The masters that joined again are voters.";
      case NEW_VOTERS -> "The new members are voters.";
      case API -> "The API works.";
      case NODES -> "The masters' nodes are Ready.";
      case NODES_READMITTED -> "The readmitted nodes are Ready, unless a task below names them.";
      case CERTIFICATES -> "Certificates that were due are renewed.";
      case ROLLED_BACK ->
          "The restore is undone. Diagnose again to see whether etcd has its data, and quorum.";
      case NONE -> "";
    };
  }
}
