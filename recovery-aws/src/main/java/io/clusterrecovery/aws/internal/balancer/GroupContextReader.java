package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Master;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.OptionalReads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.AvailabilityZone;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancer;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancerSchemeEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancerTypeEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroup;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/** Reads a {@link GroupContext}; never judges. */
record GroupContextReader(
    ElasticLoadBalancingV2Client elb,
    OptionalReads reads,
    BalancerSettings settings,
    RunContext run) {
  GroupContext read(TargetGroup group, List<LoadBalancer> balancers) {
    Map<String, String> attributes = attributes(group);
    // User Guide for Network Load Balancers, "Client IP preservation".
    boolean preserves =
        Optional.ofNullable(attributes.get("preserve_client_ip.enabled"))
            .map(Boolean::parseBoolean)
            .orElse(group.targetType() == TargetTypeEnum.INSTANCE);
    return new GroupContext(
        balancers.stream()
            .flatMap(balancer -> balancer.availabilityZones().stream())
            .map(AvailabilityZone::zoneName)
            .collect(Collectors.toSet()),
        Optional.ofNullable(attributes.get("deregistration_delay.timeout_seconds"))
            .filter(seconds -> seconds.matches("\\d{1,9}"))
            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds))),
        preserves && balancers.stream().anyMatch(GroupContextReader::isInternalNetwork),
        instances(group));
  }

  private static boolean isInternalNetwork(LoadBalancer balancer) {
    return balancer.scheme() == LoadBalancerSchemeEnum.INTERNAL
        && balancer.type() == LoadBalancerTypeEnum.NETWORK;
  }

  private Map<String, String> attributes(TargetGroup group) {
    Map<String, String> attributes = new HashMap<>();
    reads
        .read(
            "how long old targets drain, and whether a master can reach itself",
            "elasticloadbalancing:DescribeTargetGroupAttributes",
            limit ->
                elb.describeTargetGroupAttributes(
                    r -> r.targetGroupArn(group.targetGroupArn()).overrideConfiguration(limit)))
        .ifPresent(found -> found.attributes().forEach(a -> attributes.put(a.key(), a.value())));
    return attributes;
  }

  private Map<String, String> instances(TargetGroup group) {
    Map<String, String> instances = new HashMap<>();
    if (settings.findsInstances(group.targetTypeAsString())) {
      InstanceFinder finder = settings.finder().orElseThrow();
      Stream.concat(settings.ips().stream(), settings.leaving().stream())
          .filter(Master::isIpAddress)
          .forEach(address ->
              finder.idsAt(run, address, group.vpcId()).forEach(id -> instances.put(address, id)));
    }
    return instances;
  }
}
