package io.clusterrecovery.aws;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import io.clusterrecovery.aws.internal.balancer.GroupRef;
import io.clusterrecovery.aws.internal.balancer.TargetSettingChecks;
import io.clusterrecovery.aws.internal.balancer.TargetTestimony;
import io.clusterrecovery.aws.internal.calls.AwsTestimony;
import io.clusterrecovery.internal.shared.net.AwsNames;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/**
 * Says whether a host is on, by the health checks of a load balancer.
 *
 * <p>A host that is a healthy target in one of the target groups is {@link Testimony.State#ON}.
 * Every other host is {@link Testimony.State#UNKNOWN}, with the reason: etcd may still run on a
 * host whose API server fails its health checks. So this witness never proves that a host is off.
 *
 * <p>Immutable and thread-safe. Changes nothing. If AWS does not answer or refuses the request, the
 * testimony is {@code UNKNOWN} and says why.
 */
public final class LoadBalancerWitness implements Witness {
  private final ElasticLoadBalancingV2Client elb;
  private final List<GroupRef> groups;
  private final @Nullable Ec2Witness ec2;

  private LoadBalancerWitness(
      ElasticLoadBalancingV2Client elb, List<GroupRef> groups, @Nullable Ec2Witness ec2) {
    this.elb = elb;
    this.groups = groups;
    this.ec2 = ec2;
  }

  /**
   * {@return a witness that still needs a target group}
   *
   * @param elb a client for the region and account of the target groups; the caller closes it
   */
  public static LoadBalancerWitness of(ElasticLoadBalancingV2Client elb) {
    return new LoadBalancerWitness(requireNonNull(elb, "elb"), List.of(), null);
  }

  /**
   * {@return the same witness with one more target group}
   *
   * @throws IllegalArgumentException if this cannot be the ARN of a target group, or if it was
   *     already given
   */
  public LoadBalancerWitness targetGroup(String arn) {
    return with(new GroupRef.ByArn(AwsNames.requireGroupArn(arn)));
  }

  /**
   * {@return the same witness with one more target group} Its name is unique in an account and
   * region.
   *
   * @throws IllegalArgumentException if this cannot be a name, or if it was already given
   */
  public LoadBalancerWitness targetGroupNamed(String name) {
    return with(new GroupRef.ByName(TargetSettingChecks.name(name)));
  }

  /**
   * {@return the same witness with every target group that a load balancer's listener forwards to}
   *
   * @param balancer the load balancer's name or ARN
   * @param port the listener's port, such as 6443
   * @throws IllegalArgumentException if the name or the port is not valid, or if the listener was
   *     already given
   */
  public LoadBalancerWitness loadBalancer(String balancer, int port) {
    return with(
        new GroupRef.ByListener(
            TargetSettingChecks.balancer(balancer), TargetSettingChecks.port(port)));
  }

  /**
   * {@return the same witness, which also understands target groups of type {@code instance}} It
   * finds a host's instance as the given witness does.
   */
  public LoadBalancerWitness instancesFrom(Ec2Witness ec2) {
    return new LoadBalancerWitness(elb, groups, requireNonNull(ec2, "ec2"));
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalStateException if no target group was given
   */
  @Override
  public Testimony of(Master host) {
    TargetSettingChecks.groups(groups);
    return new TargetTestimony(
            elb, AwsTestimony.run(), ec2 == null ? null : run -> ec2.instancesOf(run, host))
        .of(host, groups);
  }

  private LoadBalancerWitness with(GroupRef ref) {
    if (groups.contains(ref)) {
      throw new IllegalArgumentException("target group " + ref + " was already given");
    }
    List<GroupRef> all = new ArrayList<>(groups);
    all.add(ref);
    return new LoadBalancerWitness(elb, List.copyOf(all), ec2);
  }

  @Override
  public String toString() {
    return "LoadBalancerWitness" + groups;
  }
}
