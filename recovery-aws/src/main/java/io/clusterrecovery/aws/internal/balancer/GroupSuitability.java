package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Decides whether a target group is of a kind that can be given other targets. */
final class GroupSuitability {
  private static final Set<String> TYPES = Set.of("ip", "instance");

  private final BalancerSettings settings;

  GroupSuitability(BalancerSettings settings) {
    this.settings = settings;
  }

  List<Refusal> refusals(GroupSeen group) {
    List<Refusal> refusals = new ArrayList<>();
    if (!TYPES.contains(group.type())) {
      refusals.add(
          refusal(
              group,
              "has targets of type " + group.type() + ", but only ip and instance are supported",
              "Use a group of a supported type, or change this group by hand."));
    } else if (!withoutInstance(group).isEmpty()) {
      refusals.add(
          new Refusal(
              Code.TARGET_INVALID,
              "Target group %s takes instances, and no instance in its VPC has the address %s."
                  .formatted(group.name(), String.join(", ", withoutInstance(group))),
              "Give the private address of each master's instance."));
    } else if (settings.wanted(group).isEmpty()) {
      refusals.add(nothingWanted(group));
    } else if (!group.family().equals("ipv4")) {
      refusals.add(
          refusal(
              group,
              "has addresses of type " + group.family() + ", but only ipv4 is supported",
              "Change this target group by hand."));
    }
    if (!group.inUse()) {
      refusals.add(
          refusal(
              group,
              "is not used by a load balancer, so its targets never become healthy",
              "Use the target group that the listener of the load balancer forwards to."));
    }
    return refusals;
  }

  private List<String> withoutInstance(GroupSeen group) {
    return settings.ips().stream()
        .filter(ip -> settings.findsInstances(group.type()))
        .filter(ip -> !group.context().instances().containsKey(ip))
        .toList();
  }

  private static Refusal nothingWanted(GroupSeen group) {
    return refusal(
        group,
        "needs targets of type " + group.type() + ", but none were given",
        group.type().equals("instance")
            ? "Let the SDK find the instances by their addresses, with %s.%s"
                .formatted(Setting.INSTANCES_FROM, Setting.OR_NAME_INSTANCES)
            : "Set the new targets with %s.".formatted(Setting.TARGETS));
  }

  static Refusal refusal(GroupSeen group, String found, String next) {
    return new Refusal(
        Code.TARGET_GROUP_UNSUPPORTED, "Target group %s %s.".formatted(group.name(), found), next);
  }
}
