package io.clusterrecovery.aws;

import io.clusterrecovery.Change;
import io.clusterrecovery.internal.screen.RemainingTasks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result for each target group.
 *
 * @param groups the result of each group: {@link Updated}, or {@link ManagedByCluster} if the group
 *     was not changed because the cluster manages it
 * @param changed the changes of this call; empty if nothing had to change
 * @param remaining the tasks that people must still do. Each group that the cluster manages adds
 *     one
 */
public record LoadBalancerResult(List<Group> groups, List<Change> changed, List<String> remaining) {

  /** Copies the lists. */
  public LoadBalancerResult {
    groups = List.copyOf(groups);
    changed = List.copyOf(changed);
    remaining = Stream.concat(managedTasks(groups), remaining.stream()).distinct().toList();
  }

  /** {@return the healthy targets of each updated group, by the group's ARN} */
  public Map<String, List<Target>> healthy() {
    Map<String, List<Target>> healthy = new LinkedHashMap<>();
    updated().forEach(group -> healthy.put(group.arn(), group.healthy()));
    return Map.copyOf(healthy);
  }

  /** {@return the groups that were updated or were already correct} */
  public List<Updated> updated() {
    return groups.stream().filter(Updated.class::isInstance).map(Updated.class::cast).toList();
  }

  private static Stream<String> managedTasks(List<Group> groups) {
    return groups.stream()
        .filter(ManagedByCluster.class::isInstance)
        .map(group ->
            "Check that target group %s gets the new masters and drops the lost ones. The cluster manages this group, so the SDK leaves it unchanged."
                .formatted(group.name()));
  }

  @Override
  public String toString() {
    String text = groups.stream().map(Group::toString).collect(Collectors.joining("\n"));
    return RemainingTasks.after(text + Change.lines(changed), remaining());
  }

  /** The result of one target group. */
  public sealed interface Group {
    /** {@return its ARN} */
    String arn();

    /** {@return its name} */
    String name();
  }

  /**
   * A group that has the wanted targets now.
   *
   * @param healthy its healthy targets, read back
   * @param registered the targets that this run has registered, including earlier attempts
   * @param deregistered the targets that this run has deregistered, including earlier attempts
   */
  public record Updated(
      String arn,
      String name,
      List<Target> healthy,
      List<Target> registered,
      List<Registration> deregistered)
      implements Group {
    /** Copies the lists. */
    public Updated {
      healthy = List.copyOf(healthy);
      registered = List.copyOf(registered);
      deregistered = List.copyOf(deregistered);
    }

    @Override
    public String toString() {
      return "target group %s, healthy: %s"
          .formatted(
              name, healthy.stream().map(Target::toString).collect(Collectors.joining(", ")));
    }
  }

  /**
   * A group whose targets a controller of the cluster manages. The updater has not changed it.
   *
   * @param tag the key of the tag that says so
   */
  public record ManagedByCluster(String arn, String name, String tag) implements Group {

    @Override
    public String toString() {
      return "target group %s, managed by the cluster itself (tag %s)".formatted(name, tag);
    }
  }
}
