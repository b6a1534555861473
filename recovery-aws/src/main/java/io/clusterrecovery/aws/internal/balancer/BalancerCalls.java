package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.AwsFailures;
import io.clusterrecovery.aws.internal.calls.BatchedChanges;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.InvalidTargetException;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetDescription;

/** The calls that change a target group; each is safe to repeat. */
final class BalancerCalls {
  private final ElasticLoadBalancingV2Client elb;
  private final RunContext run;
  private final AwsCalls calls;

  BalancerCalls(ElasticLoadBalancingV2Client elb, RunContext run, AwsCalls calls) {
    this.elb = elb;
    this.run = run;
    this.calls = calls;
  }

  void register(GroupActions group) {
    BatchedChanges.change(run, calls, group.registrations(), () -> registerAll(group));
  }

  /**
   * AWS demands the zone "all" for an address outside the VPC, and rejects it for one inside (API
   * reference, TargetDescription). Only AWS knows which is which, so each such target is tried.
   */
  private void registerAll(GroupActions group) {
    List<TargetDescription> certain = new ArrayList<>();
    for (Registration each : group.in()) {
      boolean perhapsOutside = each.availabilityZone().equals("all");
      if (!perhapsOutside
          || rejection(group, List.of(description(each.target(), "all"))).isPresent()) {
        certain.add(description(each.target(), perhapsOutside ? "" : each.availabilityZone()));
      }
    }
    Optional<AwsServiceException> rejected =
        certain.isEmpty() ? Optional.empty() : rejection(group, certain);
    if (rejected.isPresent()) {
      throw refused(group, rejected.get());
    }
  }

  /** Registers the targets, and gives AWS's answer if it does not accept one of them. */
  private Optional<AwsServiceException> rejection(
      GroupActions group, List<TargetDescription> targets) {
    try {
      register(group, targets);
      return Optional.empty();
    } catch (RecoveryException e) {
      if (e.getCause() instanceof AwsServiceException answer
          && (answer instanceof InvalidTargetException
              || AwsFailures.errorCode(answer).equals("ValidationError"))) {
        return Optional.of(answer);
      }
      throw e;
    }
  }

  private void register(GroupActions group, List<TargetDescription> targets) {
    calls.repeatable(
        "registering targets in " + group.name(),
        limit ->
            elb.registerTargets(
                r -> r.targetGroupArn(group.arn()).targets(targets).overrideConfiguration(limit)));
  }

  private RuntimeException refused(GroupActions group, AwsServiceException invalid) {
    String found =
        "AWS does not accept these targets in target group %s: %s (%s)."
            .formatted(group.name(), group.in(), AwsFailures.said(invalid));
    String next =
        "Use addresses in the VPC of the target group or instances that run in that VPC. For addresses outside the VPC, set %s."
            .formatted(Setting.ALL_ZONES);
    return run.failure(Code.TARGET_INVALID, found, next, invalid);
  }

  void deregister(GroupActions group, List<TargetSeen> leaving) {
    List<TargetDescription> targets =
        leaving.stream().map(t -> description(t.target(), t.zone())).toList();
    BatchedChanges.change(
        run,
        calls,
        group.deregistrations(leaving),
        () ->
            calls.repeatable(
                "deregistering targets of " + group.name(),
                limit ->
                    elb.deregisterTargets(r ->
                        r.targetGroupArn(group.arn())
                            .targets(targets)
                            .overrideConfiguration(limit))));
  }

  private static TargetDescription description(Target target, String zone) {
    TargetDescription.Builder described =
        TargetDescription.builder().id(target.id()).port(target.port());
    return (zone.isEmpty() ? described : described.availabilityZone(zone)).build();
  }
}
