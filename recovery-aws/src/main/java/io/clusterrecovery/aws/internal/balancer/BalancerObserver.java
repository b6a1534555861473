package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.Batches;
import io.clusterrecovery.aws.internal.calls.OptionalReads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancer;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancerSchemeEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.Tag;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TagDescription;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroup;

/** Reads target groups, and the load balancers that use them; never judges. */
public final class BalancerObserver {
  private final ElasticLoadBalancingV2Client elb;
  private final AwsCalls calls;

  public BalancerObserver(ElasticLoadBalancingV2Client elb, AwsCalls calls) {
    this.elb = elb;
    this.calls = calls;
  }

  /** Reads the named groups alone. */
  BalancersSeen look(List<GroupRef> named) {
    return look(named, (group, balancers) -> GroupContext.NONE);
  }

  /** Reads the groups of an update, their contexts, and the other groups of their balancers. */
  public BalancersSeen look(BalancerSettings settings, RunContext run) {
    OptionalReads reads = new OptionalReads(calls);
    BalancersSeen seen =
        look(settings.groups(), new GroupContextReader(elb, reads, settings, run)::read);
    List<OtherGroup> others = others(seen.groups(), reads);
    return new BalancersSeen(seen.groups(), seen.unknown(), others, reads.warnings());
  }

  private BalancersSeen look(
      List<GroupRef> named, BiFunction<TargetGroup, List<LoadBalancer>, GroupContext> context) {
    List<Refusal> unknown = new ArrayList<>();
    List<TargetGroup> groups = new GroupLookup(elb, calls, unknown).find(named);
    List<String> arns =
        groups.stream().flatMap(g -> g.loadBalancerArns().stream()).distinct().toList();
    List<LoadBalancer> balancers = balancers(arns);
    Map<String, Set<String>> tags = tagKeys(groups, arns);
    List<GroupSeen> seen = new ArrayList<>();
    for (TargetGroup group : groups) {
      List<LoadBalancer> own =
          balancers.stream()
              .filter(b -> group.loadBalancerArns().contains(b.loadBalancerArn()))
              .toList();
      seen.add(seen(group, own, tags, context.apply(group, own)));
    }
    return new BalancersSeen(seen, List.copyOf(unknown), List.of(), List.of());
  }

  /** A load balancer has at most 100 groups, and one page holds 400. */
  private List<OtherGroup> others(List<GroupSeen> named, OptionalReads reads) {
    String check = "the other target groups of these load balancers";
    Map<String, TargetGroup> groups = new TreeMap<>();
    for (String arn : named.stream().flatMap(g -> g.balancers().stream()).distinct().toList()) {
      reads
          .read(
              check,
              "elasticloadbalancing:DescribeTargetGroups",
              limit ->
                  elb.describeTargetGroups(
                      r -> r.loadBalancerArn(arn).overrideConfiguration(limit)))
          .ifPresent(page -> page.targetGroups().forEach(g -> groups.put(g.targetGroupArn(), g)));
    }
    named.forEach(group -> groups.remove(group.arn()));
    List<OtherGroup> others = new ArrayList<>();
    groups.forEach((arn, group) ->
        reads
            .read(check, "elasticloadbalancing:DescribeTargetHealth", limit -> targets(arn, limit))
            .ifPresent(
                found -> others.add(new OtherGroup(group.targetGroupName(), port(group), found))));
    return others;
  }

  private static int port(TargetGroup group) {
    return group.port() == null ? 0 : group.port();
  }

  private GroupSeen seen(
      TargetGroup group,
      List<LoadBalancer> own,
      Map<String, Set<String>> tagKeys,
      GroupContext context) {
    List<String> balancers = group.loadBalancerArns();
    Set<String> keys = new HashSet<>(tagKeys.getOrDefault(group.targetGroupArn(), Set.of()));
    balancers.forEach(arn -> keys.addAll(tagKeys.getOrDefault(arn, Set.of())));
    return new GroupSeen(
        group.targetGroupArn(),
        group.targetGroupName(),
        group.targetTypeAsString(),
        group.ipAddressType() == null ? "ipv4" : group.ipAddressTypeAsString(),
        port(group),
        balancers,
        own.stream().anyMatch(b -> b.scheme() == LoadBalancerSchemeEnum.INTERNAL),
        Set.copyOf(keys),
        calls.repeatable(
            "reading targets of " + group.targetGroupName(),
            limit -> targets(group.targetGroupArn(), limit)),
        context);
  }

  TargetList targets(String arn, AwsRequestOverrideConfiguration limit) {
    return new TargetList(
        elb
            .describeTargetHealth(r -> r.targetGroupArn(arn).overrideConfiguration(limit))
            .targetHealthDescriptions()
            .stream()
            .map(TargetSeen::of)
            .toList());
  }

  private List<LoadBalancer> balancers(List<String> balancers) {
    List<LoadBalancer> found = new ArrayList<>();
    for (List<String> some : Batches.of(balancers)) {
      calls
          .repeatable(
              "reading load balancers",
              limit ->
                  elb.describeLoadBalancers(
                      r -> r.loadBalancerArns(some).overrideConfiguration(limit)))
          .loadBalancers()
          .forEach(found::add);
    }
    return found;
  }

  private Map<String, Set<String>> tagKeys(List<TargetGroup> groups, List<String> balancers) {
    List<String> all = new ArrayList<>(groups.stream().map(TargetGroup::targetGroupArn).toList());
    all.addAll(balancers);
    Map<String, Set<String>> keys = new LinkedHashMap<>();
    for (List<String> some : Batches.of(all)) {
      List<TagDescription> found =
          calls
              .repeatable(
                  "reading tags",
                  limit -> elb.describeTags(r -> r.resourceArns(some).overrideConfiguration(limit)))
              .tagDescriptions();
      found.forEach(d -> keys.put(d.resourceArn(), keys(d.tags())));
    }
    return keys;
  }

  private static Set<String> keys(List<Tag> tags) {
    return Set.copyOf(tags.stream().map(Tag::key).toList());
  }
}
