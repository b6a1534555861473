package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.aws.Target;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds all that keeps an update from its goal, as tasks for people, and what the plan warns of:
 * pure functions of what was seen.
 */
record BalancerGoal(BalancerSettings settings, List<GroupActions> groups) {
  /** {@return the ids that the caller calls leaving, and those that the update takes out} */
  private Set<String> lost(List<Target> deregistered) {
    Set<String> lost = new HashSet<>(settings.leaving());
    deregistered.forEach(target -> lost.add(target.id()));
    groups.forEach(group -> lost.addAll(settings.leavingFrom(group.seen())));
    groups.forEach(group -> group.wanted().forEach(target -> lost.remove(target.id())));
    return lost;
  }

  /**
   * {@return the tasks for each group that this update can judge, by subject} Without a lost target
   * it cannot judge another group that has further targets.
   */
  Map<String, List<String>> tasks(List<OtherGroup> others, List<Target> deregistered) {
    Set<String> lost = lost(deregistered);
    Map<String, List<String>> tasks = new LinkedHashMap<>();
    cleared().forEach(subject -> tasks.put(subject, List.of()));
    others.stream()
        .filter(other -> !lost.isEmpty() || hasOnlyWanted(other))
        .forEach(other ->
            tasks.put(
                TaskSubject.TARGET_GROUP.of(other.name()), other.task(lost).stream().toList()));
    return tasks;
  }

  /** {@return the subjects of the named groups that have only wanted targets after the update} */
  List<String> cleared() {
    return groups.stream()
        .filter(group ->
            group.seen().targets().registered().stream()
                .map(TargetSeen::target)
                .allMatch(
                    target -> group.wanted().contains(target) || group.leaving().contains(target)))
        .map(group -> TaskSubject.TARGET_GROUP.of(group.name()))
        .toList();
  }

  private boolean hasOnlyWanted(OtherGroup other) {
    List<String> wanted =
        groups.stream().flatMap(group -> group.wanted().stream()).map(Target::id).toList();
    return other.targets().registered().stream().allMatch(t -> wanted.contains(t.target().id()));
  }

  /**
   * {@return a task for each wanted target in a zone that no load balancer of its group has} AWS
   * says so only after the registration has ended, which a mere registration does not wait for.
   */
  static List<String> outsideZones(GroupActions group, TargetList now) {
    Set<String> zones = group.seen().context().zones();
    return now.registeredAmong(group.wanted()).stream()
        .filter(t -> !t.healthy() && !zones.isEmpty() && !zones.contains(t.zone()))
        .filter(t -> !t.zone().isEmpty() && !t.zone().equals("all"))
        .map(t ->
            "Enable the availability zone %s for the load balancer of target group %s. Until then, %s gets no traffic."
                .formatted(t.zone(), group.name(), t.target()))
        .toList();
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (GroupActions group : groups) {
      group
          .delayOver(settings.limits().drained())
          .filter(delay -> !group.leavingAlive().isEmpty())
          .ifPresent(delay ->
              warnings.add(
                  "Target group %s has a deregistration delay of %s s, which drainedLimit does not cover. The SDK does not wait for it: keep old hosts running until their connections have ended."
                      .formatted(group.name(), delay.toSeconds())));
      if (group.alone() && group.wanted().size() == 1 && group.seen().context().dropsHairpin()) {
        warnings.add(
            "%s will be the only target of %s, and cannot reach itself through that internal load balancer (hairpinning). Its kubelet may lose the API. Switch the group's attribute preserve_client_ip.enabled off, or add a second master."
                .formatted(group.wanted().get(0).id(), group.name()));
      }
    }
    return warnings;
  }
}
