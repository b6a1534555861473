package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides, of what was seen of target groups, who goes in and who goes out. */
public final class BalancerRules {
  /**
   * Tags of the controllers that keep a group's targets in step with a cluster's nodes: the service
   * controller of the AWS cloud provider, and the AWS Load Balancer Controller. {@code
   * kubernetes.io/cluster/NAME=owned} is not among them: installers also put that tag on load
   * balancers whose targets no controller keeps.
   */
  private static final List<String> CONTROLLER_TAGS =
      List.of("kubernetes.io/service-name", "elbv2.k8s.aws/cluster");

  private final BalancerSettings settings;
  private final List<Refusal> refusals = new ArrayList<>();
  private final List<GroupActions> allActions = new ArrayList<>();
  private final List<LoadBalancerResult.ManagedByCluster> managed = new ArrayList<>();

  private BalancerRules(BalancerSettings settings) {
    this.settings = settings;
  }

  /**
   * The decision: all refusals, or the moves of each group, internal load balancers first, since
   * the masters themselves depend on them.
   *
   * @param managed the groups that the cluster keeps itself
   */
  public record Decision(
      List<Refusal> refusals,
      List<GroupActions> allActions,
      List<LoadBalancerResult.ManagedByCluster> managed) {}

  public static Decision decide(BalancerSettings settings, BalancersSeen seen) {
    BalancerRules rules = new BalancerRules(settings);
    rules.refusals.addAll(seen.unknown());
    internalFirst(seen.groups()).forEach(rules::group);
    return new Decision(
        List.copyOf(rules.refusals), List.copyOf(rules.allActions), List.copyOf(rules.managed));
  }

  static List<GroupSeen> internalFirst(List<GroupSeen> groups) {
    return groups.stream().sorted(Comparator.comparing(g -> !g.internal())).toList();
  }

  private void group(GroupSeen group) {
    Optional<String> tag = CONTROLLER_TAGS.stream().filter(group.tagKeys()::contains).findFirst();
    if (tag.isPresent() && !settings.managedAccepted()) {
      managed.add(new LoadBalancerResult.ManagedByCluster(group.arn(), group.name(), tag.get()));
      return;
    }
    List<Refusal> unsuited = new GroupSuitability(settings).refusals(group);
    refusals.addAll(unsuited);
    if (unsuited.isEmpty()) {
      actions(group);
    }
  }

  private void actions(GroupSeen group) {
    List<Integer> ports = settings.port().map(List::of).orElseGet(() -> portsInUse(group));
    if (ports.size() > 1) {
      refusals.add(
          GroupSuitability.refusal(
              group,
              "has targets with several ports: " + ports,
              "Set the port of the new targets with %s.".formatted(Setting.TARGET_PORT)));
      return;
    }
    int port = ports.isEmpty() ? group.port() : ports.get(0);
    GroupActions actions =
        allActions(group, settings.wanted(group).stream().map(id -> new Target(id, port)).toList());
    unusable(actions, group.targets()).ifPresent(refusals::add);
    List<TargetSeen> unnamed = unnamed(actions.out(), actions.named());
    if (unnamed.isEmpty()) {
      allActions.add(actions);
    } else {
      refusals.add(unnamed(group.name(), unnamed));
    }
  }

  /** Why wanted targets will never get traffic, if that is so. */
  static Optional<Refusal> unusable(GroupActions group, TargetList now) {
    List<Target> needed = group.alone() ? group.awaited() : group.wanted();
    List<TargetSeen> unusable =
        now.registeredAmong(needed).stream().filter(TargetSeen::unusable).toList();
    if (unusable.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.TARGET_INVALID,
            "Target group %s sends no traffic to a wanted target: %s."
                .formatted(group.name(), new TargetList(unusable)),
            "Enable the target's availability zone for the load balancer ('aws elbv2 set-subnets'), or start its instance. Then run this step again."));
  }

  /** Those that serve, or may serve, and that the caller never spoke of. */
  static List<TargetSeen> unnamed(List<TargetSeen> out, Set<String> named) {
    return out.stream()
        .filter(TargetSeen::mayServe)
        .filter(t -> !named.contains(t.target().id()))
        .toList();
  }

  static Refusal unnamed(String group, List<TargetSeen> unnamed) {
    return new Refusal(
        Code.TARGET_NOT_NAMED,
        "Target group %s would lose targets that you have not named: %s."
            .formatted(group, new TargetList(unnamed)),
        "%s.".formatted(Setting.NAME_TARGETS));
  }

  private static List<Integer> portsInUse(GroupSeen group) {
    return group.targets().registered().stream()
        .map(t -> t.target().port())
        .distinct()
        .sorted()
        .toList();
  }

  private GroupActions allActions(GroupSeen group, List<Target> wanted) {
    List<Registration> in =
        wanted.stream()
            .filter(t -> group.targets().registeredAmong(List.of(t)).isEmpty())
            .map(t -> new Registration(t, zone(group), false))
            .toList();
    Set<String> named = settings.leavingFrom(group);
    named.addAll(settings.named());
    named.addAll(settings.wanted(group));
    if (settings.registersOnly()) {
      return new GroupActions(group, wanted, List.of(), in, List.of(), named, false);
    }
    List<TargetSeen> out =
        group.targets().registered().stream().filter(t -> !wanted.contains(t.target())).toList();
    return new GroupActions(group, wanted, wanted, in, out, named, true);
  }

  // Where a target is outside of the VPC, a new one may be too. The registration finds that out.
  private String zone(GroupSeen group) {
    if (!group.type().equals("ip")) {
      return "";
    }
    List<TargetSeen> present = group.targets().registered();
    boolean outside = present.stream().anyMatch(t -> t.zone().equals("all"));
    return settings.zone().orElse(outside ? "all" : "");
  }
}
