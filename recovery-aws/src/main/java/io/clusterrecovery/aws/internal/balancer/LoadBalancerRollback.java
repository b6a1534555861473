package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import java.util.List;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/** Takes an update back. */
public final class LoadBalancerRollback implements RecoveryStep<LoadBalancerResult> {
  private final ElasticLoadBalancingV2Client elb;
  private final BalancerSettings settings;
  private final LoadBalancerResult done;

  public LoadBalancerRollback(
      ElasticLoadBalancingV2Client elb, BalancerSettings settings, LoadBalancerResult done) {
    this.elb = elb;
    this.settings = settings;
    this.done = done;
  }

  @Override
  public String operation() {
    return "roll back load balancer";
  }

  @Override
  public Prepared<LoadBalancerResult> prepare(RunContext run) {
    AwsCalls calls = AwsCalls.ofBalancing(run, settings.limits().call(), elb);
    List<GroupRef> groups =
        done.updated().stream().<GroupRef>map(u -> new GroupRef.ByArn(u.arn())).toList();
    BalancersSeen seen = new BalancerObserver(elb, calls).look(groups);
    BalancerRules.Decision decision = RollbackRules.decide(settings.floor(), done.updated(), seen);
    Plan plan = withWarning(BalancerPlan.of(operation(), settings, seen, decision), decision);
    return new Prepared<>(
        plan, acting -> BalancerPlan.carryOut(elb, settings, seen, decision, acting));
  }

  private static Plan withWarning(Plan plan, BalancerRules.Decision decision) {
    List<String> serving =
        decision.allActions().stream()
            .flatMap(group -> group.leavingAlive().stream())
            .map(Target::toString)
            .distinct()
            .toList();
    return serving.isEmpty()
        ? plan
        : plan.toBuilder()
            .warn(
                "These targets may serve now, and will get no traffic: %s. The old targets may be dead."
                    .formatted(String.join(", ", serving)))
            .build();
  }

  @Override
  public String toString() {
    return "LoadBalancerRollback[%s]".formatted(done.updated());
  }
}
