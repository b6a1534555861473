package io.clusterrecovery.testkit.memory.internal.aws;

import io.clusterrecovery.Clock;
import io.clusterrecovery.internal.shared.threads.DefaultClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DeregisterTargetsRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DeregisterTargetsResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeLoadBalancersRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeLoadBalancersResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTagsRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTagsResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTargetGroupAttributesRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTargetGroupAttributesResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTargetGroupsRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTargetGroupsResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTargetHealthRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.DescribeTargetHealthResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancer;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancerSchemeEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.LoadBalancerTypeEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.RegisterTargetsRequest;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.RegisterTargetsResponse;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetDescription;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroup;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroupAttribute;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroupNotFoundException;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealth;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthDescription;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthReasonEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthStateEnum;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/**
 * One internal network load balancer with one target group, with the calls that the update of
 * targets makes. It follows "Target health status" in the User Guide for Network Load Balancers: a
 * new target is {@code initial} until it was checked, and a deregistered one drains for the whole
 * delay. Thread-safe.
 */
public final class ModelBalancer implements ElasticLoadBalancingV2Client {
  private static final String ARN = "arn:aws:elasticloadbalancing:us-east-1:123456789012:";
  public static final String GROUP = ARN + "targetgroup/api/0123456789abcdef";

  private static final String BALANCER = ARN + "loadbalancer/net/api/0123456789abcdef";
  private static final String NAME = "api";
  private static final int PORT = 6443;
  private static final Duration CHECKED = Duration.ofSeconds(10);
  private static final Duration DRAINED = Duration.ofSeconds(10);

  private final Clock clock;
  private final Predicate<String> serves;
  private final Map<Place, Registered> targets = new LinkedHashMap<>();

  private record Place(String address, int port) {
    static Place of(TargetDescription target) {
      return new Place(target.id(), target.port() == null ? PORT : target.port());
    }
  }

  private record Registered(Duration since, boolean draining) {}

  /**
   * A balancer without targets.
   *
   * @param serves whether the API server at an address passes its health check
   */
  public ModelBalancer(Clock clock, Predicate<String> serves) {
    this.clock = clock;
    this.serves = serves;
  }

  public synchronized void add(String address) {
    register(new Place(address, PORT));
  }

  public synchronized List<String> registered() {
    return targets.entrySet().stream()
        .filter(target -> !target.getValue().draining())
        .map(target -> target.getKey().address())
        .sorted()
        .toList();
  }

  @Override
  public DescribeTargetGroupsResponse describeTargetGroups(DescribeTargetGroupsRequest request) {
    request.targetGroupArns().forEach(arn -> requireGroup(arn, GROUP));
    request.names().forEach(name -> requireGroup(name, NAME));
    return DescribeTargetGroupsResponse.builder()
        .targetGroups(
            TargetGroup.builder()
                .targetGroupArn(GROUP)
                .targetGroupName(NAME)
                .targetType(TargetTypeEnum.IP)
                .port(PORT)
                .loadBalancerArns(BALANCER)
                .build())
        .build();
  }

  @Override
  public DescribeLoadBalancersResponse describeLoadBalancers(DescribeLoadBalancersRequest request) {
    return DescribeLoadBalancersResponse.builder()
        .loadBalancers(
            LoadBalancer.builder()
                .loadBalancerArn(BALANCER)
                .loadBalancerName(NAME)
                .scheme(LoadBalancerSchemeEnum.INTERNAL)
                .type(LoadBalancerTypeEnum.NETWORK)
                .build())
        .build();
  }

  @Override
  public DescribeTagsResponse describeTags(DescribeTagsRequest request) {
    return DescribeTagsResponse.builder().build();
  }

  @Override
  public DescribeTargetGroupAttributesResponse describeTargetGroupAttributes(
      DescribeTargetGroupAttributesRequest request) {
    requireGroup(request.targetGroupArn(), GROUP);
    return DescribeTargetGroupAttributesResponse.builder()
        .attributes(
            TargetGroupAttribute.builder()
                .key("deregistration_delay.timeout_seconds")
                .value(Long.toString(DRAINED.toSeconds()))
                .build())
        .build();
  }

  @Override
  public synchronized DescribeTargetHealthResponse describeTargetHealth(
      DescribeTargetHealthRequest request) {
    requireGroup(request.targetGroupArn(), GROUP);
    targets.values().removeIf(target -> target.draining() && hasLasted(target, DRAINED));
    List<TargetHealthDescription> all = new ArrayList<>();
    targets.forEach((place, target) ->
        all.add(
            TargetHealthDescription.builder()
                .target(t -> t.id(place.address()).port(place.port()))
                .targetHealth(health(place, target))
                .build()));
    return DescribeTargetHealthResponse.builder().targetHealthDescriptions(all).build();
  }

  private TargetHealth health(Place place, Registered target) {
    TargetHealth.Builder health = TargetHealth.builder();
    if (target.draining()) {
      health
          .state(TargetHealthStateEnum.DRAINING)
          .reason(TargetHealthReasonEnum.TARGET_DEREGISTRATION_IN_PROGRESS);
    } else if (!hasLasted(target, CHECKED)) {
      health
          .state(TargetHealthStateEnum.INITIAL)
          .reason(TargetHealthReasonEnum.ELB_INITIAL_HEALTH_CHECKING);
    } else if (place.port() == PORT && serves.test(place.address())) {
      health.state(TargetHealthStateEnum.HEALTHY);
    } else {
      health
          .state(TargetHealthStateEnum.UNHEALTHY)
          .reason(TargetHealthReasonEnum.TARGET_FAILED_HEALTH_CHECKS)
          .description("Health checks failed");
    }
    return health.build();
  }

  private boolean hasLasted(Registered target, Duration time) {
    return clock.elapsed().minus(target.since()).compareTo(time) >= 0;
  }

  @Override
  public synchronized RegisterTargetsResponse registerTargets(RegisterTargetsRequest request) {
    requireGroup(request.targetGroupArn(), GROUP);
    request.targets().stream().map(Place::of).forEach(this::register);
    return RegisterTargetsResponse.builder().build();
  }

  private void register(Place place) {
    targets.merge(
        place, new Registered(clock.elapsed(), false), (old, anew) -> old.draining() ? anew : old);
  }

  @Override
  public synchronized DeregisterTargetsResponse deregisterTargets(
      DeregisterTargetsRequest request) {
    requireGroup(request.targetGroupArn(), GROUP);
    for (TargetDescription target : request.targets()) {
      targets.computeIfPresent(
          Place.of(target),
          (place, old) -> old.draining() ? old : new Registered(clock.elapsed(), true));
    }
    return DeregisterTargetsResponse.builder().build();
  }

  private void requireGroup(String given, String known) {
    DefaultClock.follow(clock, clock.elapsed());
    if (!given.equals(known)) {
      throw TargetGroupNotFoundException.builder()
          .statusCode(400)
          .awsErrorDetails(
              AwsErrorDetails.builder()
                  .errorCode("TargetGroupNotFound")
                  .errorMessage("One or more target groups not found")
                  .build())
          .build();
    }
  }

  @Override
  public String serviceName() {
    return SERVICE_NAME;
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return "Elastic Load Balancing in memory, with the target group " + NAME;
  }
}
