package io.clusterrecovery.aws;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.aws.internal.balancer.BalancerLimits;
import io.clusterrecovery.aws.internal.balancer.BalancerSettings;
import io.clusterrecovery.aws.internal.balancer.GroupRef;
import io.clusterrecovery.aws.internal.balancer.InstanceFinder;
import io.clusterrecovery.aws.internal.balancer.LoadBalancerRollback;
import io.clusterrecovery.aws.internal.balancer.TargetSettingChecks;
import io.clusterrecovery.aws.internal.balancer.TargetsBefore;
import io.clusterrecovery.aws.internal.calls.Ip;
import io.clusterrecovery.internal.shared.net.AwsNames;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/**
 * Collects the settings of a {@link LoadBalancerUpdater}. Calling a setter for a single value twice
 * throws an {@link IllegalStateException} that names the first value. Not thread-safe.
 */
public final class LoadBalancerUpdaterBuilder {
  private static final Duration DEFAULT_HEALTHY_LIMIT = Duration.ofMinutes(10);
  private static final Duration DEFAULT_DRAINED_LIMIT = Duration.ofMinutes(8);
  private static final Duration DEFAULT_CALL_LIMIT = Duration.ofSeconds(15);

  private final ElasticLoadBalancingV2Client elb;
  private final List<GroupRef> groups = new ArrayList<>();
  private @Nullable List<String> ips;
  private @Nullable List<String> instances;
  private final Set<String> surviving = new LinkedHashSet<>();
  private @Nullable List<String> leaving;
  private @Nullable Ec2Witness ec2;
  private @Nullable Integer port;
  private @Nullable String zone;
  private @Nullable Integer floor;
  private @Nullable Duration healthyLimit;
  private @Nullable Duration drainedLimit;
  private @Nullable Duration callLimit;
  private boolean registersOnly;
  private boolean managedAccepted;
  private @Nullable Filling<LoadBalancerUpdaterBuilder> filling;

  static {
    Filling.accessBy(
        LoadBalancerUpdaterBuilder.class, (builder, filling) -> builder.filling = filling);
  }

  LoadBalancerUpdaterBuilder(ElasticLoadBalancingV2Client elb) {
    this.elb = requireNonNull(elb, "elb");
  }

  /**
   * Adds a target group by its ARN.
   *
   * @throws IllegalArgumentException if this cannot be the ARN of a target group, or if it was
   *     already given
   */
  public LoadBalancerUpdaterBuilder targetGroup(String arn) {
    return add(new GroupRef.ByArn(AwsNames.requireGroupArn(arn)));
  }

  /**
   * Adds a target group by its name, which is unique in an account and region.
   *
   * @throws IllegalArgumentException if this cannot be a name, or if it was already given
   */
  public LoadBalancerUpdaterBuilder targetGroupNamed(String name) {
    return add(new GroupRef.ByName(TargetSettingChecks.name(name)));
  }

  /**
   * Adds every target group that a load balancer's listener forwards to.
   *
   * @param balancer the load balancer's name or ARN
   * @param port the listener's port, such as 6443
   * @throws IllegalArgumentException if the name or the port is not valid, or if the listener was
   *     already given
   */
  public LoadBalancerUpdaterBuilder loadBalancer(String balancer, int port) {
    return add(
        new GroupRef.ByListener(
            TargetSettingChecks.balancer(balancer), TargetSettingChecks.port(port)));
  }

  /**
   * Sets the wanted targets for groups of type {@code ip}. The groups will have no other targets.
   *
   * @param ips 1 to 100 IPv4 addresses
   * @throws IllegalArgumentException if there are none or too many, or if an address is not valid
   *     or given twice
   */
  public LoadBalancerUpdaterBuilder targets(String... ips) {
    this.ips = SetOnce.value("targets", this.ips, TargetSettingChecks.addresses("targets", ips));
    return this;
  }

  /**
   * Sets the wanted targets for groups of type {@code instance}. The groups will have no other
   * targets.
   *
   * @param ids 1 to 100 instance ids, such as {@code i-0123456789abcdef0}
   * @throws IllegalArgumentException if there are none or too many, or if an id is not valid or
   *     given twice
   */
  public LoadBalancerUpdaterBuilder instances(String... ids) {
    this.instances =
        SetOnce.value("instances", this.instances, TargetSettingChecks.instances("instances", ids));
    return this;
  }

  /**
   * Lets the addresses of {@link #targets}, {@link #leaving} and {@link #asPort} serve groups of
   * type {@code instance} too. The SDK finds the instance with each address in the group's VPC,
   * which needs {@code ec2:DescribeInstances}. Not used if you set {@link #instances}.
   */
  public LoadBalancerUpdaterBuilder instancesFrom(Ec2Witness ec2) {
    this.ec2 = SetOnce.value("instancesFrom", this.ec2, ec2);
    return this;
  }

  /**
   * Sets the targets that may be deregistered even if they are healthy; none by default. You may
   * name targets that are not registered.
   *
   * @param ids 1 to 100 addresses or instance ids, none of them a wanted target
   * @throws IllegalArgumentException if there are none or too many, or if one is not valid or given
   *     twice
   */
  public LoadBalancerUpdaterBuilder leaving(String... ids) {
    this.leaving = SetOnce.value("leaving", leaving, TargetSettingChecks.ids("leaving", ids));
    return this;
  }

  /**
   * Names the addresses of masters that go on serving. A plan that would take one of them out of a
   * group is refused, also while its target is unhealthy.
   *
   * @throws IllegalArgumentException if one is no IP address
   */
  public LoadBalancerUpdaterBuilder surviving(String... ips) {
    Arrays.stream(ips).map(Ip::require).forEach(surviving::add);
    return this;
  }

  /**
   * Sets the port of every target; by default the port of the current targets, or else the group's
   * port.
   */
  public LoadBalancerUpdaterBuilder port(int port) {
    this.port = SetOnce.value("port", this.port, TargetSettingChecks.port(port));
    return this;
  }

  /**
   * Sets the availability zone of new addresses; use {@code all} for addresses outside the VPC. An
   * address inside never gets {@code all}. By default {@code all} if a current target has it;
   * otherwise AWS finds the zone.
   */
  public LoadBalancerUpdaterBuilder availabilityZone(String zone) {
    this.zone = SetOnce.value("availabilityZone", this.zone, zone);
    return this;
  }

  /**
   * Sets how many healthy targets each group must keep at every moment: at least 1, and not more
   * than there are wanted targets; 1 by default.
   */
  public LoadBalancerUpdaterBuilder floor(int healthy) {
    if (healthy < 1) {
      throw new IllegalArgumentException(
          "the smallest number of healthy targets must be 1 or more, was " + healthy);
    }
    this.floor = SetOnce.value("floor", this.floor, healthy);
    return this;
  }

  /**
   * Sets how long the wanted targets of a group may take to become healthy; 10 minutes by default.
   */
  public LoadBalancerUpdaterBuilder healthyLimit(Duration limit) {
    this.healthyLimit =
        SetOnce.value("healthyLimit", this.healthyLimit, Limits.positive("limit", limit));
    return this;
  }

  /**
   * Sets how long the old targets of a group may take to drain; 8 minutes by default. The SDK does
   * not wait for dead targets, nor for a group whose deregistration delay reaches this limit.
   */
  public LoadBalancerUpdaterBuilder drainedLimit(Duration limit) {
    this.drainedLimit =
        SetOnce.value("drainedLimit", this.drainedLimit, Limits.positive("limit", limit));
    return this;
  }

  /** Sets how long one look or call may take; 15 seconds by default. */
  public LoadBalancerUpdaterBuilder callLimit(Duration limit) {
    this.callLimit = SetOnce.value("callLimit", this.callLimit, Limits.positive("limit", limit));
    return this;
  }

  /**
   * Only registers the new targets. Waits for nothing and deregisters nothing. Use this for masters
   * that work only after a later step, such as the growth of a stacked etcd. Run the full update
   * after that step; it continues from there.
   */
  public LoadBalancerUpdaterBuilder registerOnly() {
    this.registersOnly = true;
    return this;
  }

  /** Allows changes of groups that a controller of the cluster manages, according to their tags. */
  public LoadBalancerUpdaterBuilder acceptManagedByCluster() {
    this.managedAccepted = true;
    return this;
  }

  /**
   * {@return the operation} Checks every setting and does no I/O.
   *
   * @throws IllegalStateException if no target group or no target was given, if a wanted target is
   *     also given as leaving, or if there are fewer wanted targets than the floor
   */
  public LoadBalancerUpdater build() {
    if (filling == null) {
      return updater(settings());
    }
    Filling<LoadBalancerUpdaterBuilder> defaults = filling;
    LoadBalancerUpdaterBuilder own = copy();
    Function<LoadBalancerUpdaterBuilder, LoadBalancerUpdater> build =
        whole -> own.copy().fillFrom(whole).build();
    if (hasTargets()) {
      return build.apply(defaults.base());
    }
    return defaults
        .findWhole()
        .map(build)
        .orElseGet(() ->
            new LoadBalancerUpdater(
                elb,
                own.copy().fillFrom(defaults.base()).settings(),
                Optional.of(
                    run -> defaults.prepare(run, LoadBalancerUpdater.OPERATION, build::apply))));
  }

  private boolean hasTargets() {
    return ips != null || instances != null;
  }

  private LoadBalancerUpdaterBuilder copy() {
    return new LoadBalancerUpdaterBuilder(elb).fillFrom(this);
  }

  private LoadBalancerUpdaterBuilder fillFrom(LoadBalancerUpdaterBuilder other) {
    groups.addAll(0, other.groups.stream().filter(group -> !groups.contains(group)).toList());
    List<String> wanted = ips == null ? List.of() : ips;
    if (leaving == null && other.leaving != null) {
      leaving = other.leaving.stream().filter(address -> !wanted.contains(address)).toList();
    }
    if (!hasTargets()) {
      ips = other.ips;
      instances = other.instances;
    }
    surviving.addAll(other.surviving);
    ec2 = SetOnce.either(ec2, other.ec2);
    port = SetOnce.either(port, other.port);
    zone = SetOnce.either(zone, other.zone);
    floor = SetOnce.either(floor, other.floor);
    healthyLimit = SetOnce.either(healthyLimit, other.healthyLimit);
    drainedLimit = SetOnce.either(drainedLimit, other.drainedLimit);
    callLimit = SetOnce.either(callLimit, other.callLimit);
    registersOnly |= other.registersOnly;
    managedAccepted |= other.managedAccepted;
    return this;
  }

  /** {@return the settings without any default for the targets} */
  private BalancerSettings settingsWithBase() {
    LoadBalancerUpdaterBuilder all = filling == null ? this : copy().fillFrom(filling.base());
    all.leaving = leaving;
    return all.settings();
  }

  /**
   * {@return a port for a recovery, with all other settings} The recovery sets the targets, which
   * are addresses; groups of instances need {@link #instancesFrom}.
   *
   * @throws IllegalStateException if no target group was given, or if targets were given
   */
  public TargetPool asPort() {
    BalancerSettings settings = settingsWithBase();
    if (!settings.named().isEmpty()) {
      throw new IllegalStateException(
          "the recovery sets the targets of this port: do not set " + settings.named());
    }
    TargetSettingChecks.groups(settings);
    return new TargetPool() {
      @Override
      public LoadBalancerUpdater serving(List<String> targets, List<String> leaving) {
        return updater(settings.serving(targets, leaving));
      }

      @Override
      public Optional<TargetPool> registeringOnly() {
        return Optional.of(
            (targets, leaving) -> updater(settings.serving(targets, leaving).registeringOnly()));
      }
    };
  }

  /**
   * {@return a step that undoes what a run has changed in target groups; empty if it has changed
   * nothing} The step works as {@link LoadBalancerUpdater#undoing} does, but needs no result, so
   * another process can make it. The history names the groups.
   *
   * @param run as its journal tells it
   */
  public Optional<RecoveryStep<LoadBalancerResult>> undoingRun(RunHistory run) {
    return Optional.of(TargetsBefore.changedBy(run))
        .filter(groups -> !groups.isEmpty())
        .map(groups ->
            new LoadBalancerRollback(
                elb, settingsWithBase(), new LoadBalancerResult(groups, List.of(), List.of())));
  }

  private LoadBalancerUpdater updater(BalancerSettings settings) {
    TargetSettingChecks.complete(settings);
    return new LoadBalancerUpdater(elb, settings, Optional.empty());
  }

  private BalancerSettings settings() {
    return new BalancerSettings(
        List.copyOf(groups),
        ips == null ? List.of() : ips,
        instances == null ? List.of() : instances,
        leaving == null ? List.of() : leaving,
        Optional.ofNullable(port),
        Optional.ofNullable(zone),
        floor == null ? 1 : floor,
        registersOnly,
        managedAccepted,
        new BalancerLimits(
            requireNonNullElse(healthyLimit, DEFAULT_HEALTHY_LIMIT),
            requireNonNullElse(drainedLimit, DEFAULT_DRAINED_LIMIT),
            requireNonNullElse(callLimit, DEFAULT_CALL_LIMIT)),
        Optional.ofNullable(ec2).<InstanceFinder>map(finder -> finder::instancesAt),
        Set.copyOf(surviving));
  }

  private LoadBalancerUpdaterBuilder add(GroupRef ref) {
    if (groups.contains(ref)) {
      throw new IllegalArgumentException("target group " + ref + " was already given");
    }
    groups.add(ref);
    return this;
  }

  @Override
  public String toString() {
    return "LoadBalancerUpdater of " + groups.size() + " target groups, not built yet";
  }
}
