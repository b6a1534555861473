package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.AwsTestimony;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroup;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/** Asks target groups about a host, one after the other, until one says that it is on. */
public final class TargetTestimony {
  private final ElasticLoadBalancingV2Client elb;
  private final RunContext run;
  private final AwsCalls calls;
  private final @Nullable Function<RunContext, List<String>> instances;

  /**
   * @param instances finds the ids of the host's instance; null if nobody can
   */
  public TargetTestimony(
      ElasticLoadBalancingV2Client elb,
      RunContext run,
      @Nullable Function<RunContext, List<String>> instances) {
    this.elb = elb;
    this.run = run;
    this.calls = AwsCalls.ofBalancing(run, AwsTestimony.CALL_LIMIT, elb);
    this.instances = instances;
  }

  public Testimony of(Master host, List<GroupRef> groups) {
    return any(groups, ref -> of(host, ref));
  }

  // A group that cannot be read must not hide that another one has the host as a healthy target.
  private static <T> Testimony any(List<T> all, Function<T, Testimony> question) {
    Set<String> reasons = new LinkedHashSet<>();
    for (T each : all) {
      Testimony said = AwsTestimony.orReason(TargetRules.SOURCE, () -> question.apply(each));
      if (said.state() == Testimony.State.ON) {
        return said;
      }
      reasons.add(said.detail());
    }
    return TargetRules.unknown(String.join("; ", reasons));
  }

  private Testimony of(Master host, GroupRef ref) {
    List<Refusal> unknown = new ArrayList<>();
    List<TargetGroup> found = new GroupLookup(elb, calls, unknown).find(List.of(ref));
    return found.isEmpty()
        ? any(unknown, refusal -> TargetRules.unknown(AwsTestimony.reason(refusal)))
        : any(found, group -> of(host, group));
  }

  private Testimony of(Master host, TargetGroup group) {
    String name = group.targetGroupName();
    List<String> ids = List.of(MasterIdentity.normalize(host.address()));
    if (group.targetType() == TargetTypeEnum.INSTANCE) {
      if (instances == null) {
        return TargetRules.unknown(
            "target group %s has instances as targets. Use %s for such groups"
                .formatted(name, Setting.INSTANCES_FROM));
      }
      ids = instances.apply(run);
    }
    TargetList targets =
        calls.repeatable(
            "reading targets of " + name,
            limit -> new BalancerObserver(elb, calls).targets(group.targetGroupArn(), limit));
    return TargetRules.decide(host, name, ids, targets);
  }
}
