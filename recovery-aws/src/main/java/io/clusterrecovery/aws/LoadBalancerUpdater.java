package io.clusterrecovery.aws;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.aws.internal.balancer.BalancerObserver;
import io.clusterrecovery.aws.internal.balancer.BalancerPlan;
import io.clusterrecovery.aws.internal.balancer.BalancerRules;
import io.clusterrecovery.aws.internal.balancer.BalancerSettings;
import io.clusterrecovery.aws.internal.balancer.BalancersSeen;
import io.clusterrecovery.aws.internal.balancer.LoadBalancerRollback;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.internal.shared.plan.Composition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/**
 * Replaces the targets in target groups of a load balancer. The goal is that each wanted target
 * gets traffic, or can get it once it serves. Never deregisters a target if that would leave a
 * group with fewer healthy targets than its {@linkplain LoadBalancerUpdaterBuilder#floor floor}.
 *
 * <pre>{@code
 * LoadBalancerUpdater updater =
 *     LoadBalancerUpdater.on(aws.loadBalancing())
 *         .targetGroupNamed("internal")
 *         .targets("10.0.0.10", "10.0.0.13")
 *         .leaving("10.0.0.11", "10.0.0.12")
 *         .build();
 * Plan plan = updater.plan(); // changes nothing; show it to a person
 * LoadBalancerResult updated = updater.update(plan);
 * }</pre>
 *
 * <ol>
 *   <li>Registers the new targets in every group. Groups of internal load balancers come first,
 *       because the masters themselves depend on them.
 *   <li>Waits until each wanted target is healthy, in every group.
 *   <li>Only then deregisters the other targets, each with the port it was registered with:
 *       unhealthy targets together, healthy targets one by one. Before each healthy target, it
 *       checks the group's health again. Waits until the old targets that were alive are drained,
 *       and reads the groups back.
 *   <li>Names the other groups of the same load balancers that still have a lost target, in {@link
 *       LoadBalancerResult#remaining()}.
 * </ol>
 *
 * <p>New targets get the port of the current targets, and the zone {@code all} if a current target
 * has it and they are outside the VPC. The plan refuses groups whose targets are neither addresses
 * nor instances, and groups that no load balancer uses. It also refuses to deregister a target that
 * is or may be healthy, unless you have named it with {@link LoadBalancerUpdaterBuilder#leaving}.
 * Targets that fail their health checks need not be named. If you have just powered off a host,
 * name it there: its target counts as healthy until enough checks have failed.
 *
 * <p>A group that a controller of the cluster manages, according to its tags, is not changed. Its
 * result is {@link LoadBalancerResult.ManagedByCluster}.
 *
 * <p>Immutable and thread-safe. Idempotent: if a group has exactly the wanted targets and they are
 * healthy, nothing is changed. The calls are limited in their rate. The client's own retries are
 * switched off, because the updater does them, and {@link LoadBalancerUpdaterBuilder#callLimit}
 * limits each call. {@link AwsClients} creates a suitable client.
 *
 * <p>A target in an availability zone that the load balancer lacks fails as soon as AWS reports
 * that; {@code registerOnly()} does not wait for this, and leaves a task. The wait for draining is
 * skipped if the deregistration delay exceeds its limit. The tag {@code kubernetes.io/cluster/NAME
 * = owned} marks no controller: OpenShift's installer sets it on load balancers that you must
 * correct.
 */
public final class LoadBalancerUpdater implements RecoveryStep<LoadBalancerResult> {
  static final String OPERATION = "update load balancer";

  private final ElasticLoadBalancingV2Client elb;
  private final BalancerSettings settings;

  /** Plans an update that gets its targets only then. */
  private final Optional<Function<RunContext, Prepared<LoadBalancerResult>>> filled;

  LoadBalancerUpdater(
      ElasticLoadBalancingV2Client elb,
      BalancerSettings settings,
      Optional<Function<RunContext, Prepared<LoadBalancerResult>>> filled) {
    this.filled = filled;
    this.elb = elb;
    this.settings = settings;
  }

  /**
   * Creates a builder for an update with that client.
   *
   * @param elb a client for the region and account of the target groups; the caller closes it
   */
  public static LoadBalancerUpdaterBuilder on(ElasticLoadBalancingV2Client elb) {
    return new LoadBalancerUpdaterBuilder(elb);
  }

  /**
   * Updates the target groups, without a journal and without a deadline; only the limits of its
   * waits apply.
   *
   * @throws RefusedException if the plan has refusals; nothing was changed
   * @throws StepFailedException if it failed after its first change. {@code TARGET_UNHEALTHY}: a
   *     wanted target fails its health checks; the message names it and the reason. The old targets
   *     are still registered, unless the target became unhealthy while they drained. {@code
   *     TARGET_INVALID}: a wanted target can get no traffic, for example in a zone that the load
   *     balancer lacks. {@code LAST_HEALTHY_TARGET}: the targets that are still healthy stay
   *     registered. {@code TARGET_NOT_NAMED}: a target that you have not named is healthy again,
   *     and stays registered
   * @throws TimedOutException if wanted targets were still being checked at the limit, and all old
   *     targets are still registered; or if old targets did not drain in time
   */
  public LoadBalancerResult update() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * Updates the target groups exactly as that plan says.
   *
   * @throws RefusedException as {@link #update()} does; also with {@code PLAN_DRIFTED} and the
   *     differences, if the groups no longer match the plan; nothing was changed
   * @throws StepFailedException as {@link #update()} does
   * @throws TimedOutException as {@link #update()} does
   */
  public LoadBalancerResult update(Plan accepted) {
    return RunContext.standalone().carryOut(this, accepted);
  }

  /**
   * Undoes an update, as {@link #undoing(LoadBalancerResult)} does, without a journal.
   *
   * @throws RefusedException if this would leave a group below its floor; nothing was changed
   * @throws StepFailedException as {@link #update()} does
   * @throws TimedOutException as {@link #update()} does
   */
  public LoadBalancerResult rollback(LoadBalancerResult done) {
    return RunContext.standalone().carryOut(undoing(done));
  }

  /**
   * {@return a step that undoes an update} It registers the old targets again, as they were. It
   * waits until those that were healthy then are healthy again. Then it deregisters the new
   * targets, with the same floor. Targets that others have registered in the meantime stay.
   * Idempotent.
   */
  public RecoveryStep<LoadBalancerResult> undoing(LoadBalancerResult done) {
    return new LoadBalancerRollback(elb, settings, requireNonNull(done, "done"));
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public Prepared<LoadBalancerResult> prepare(RunContext run) {
    Composition.declare(run, settings::describe);
    if (filled.isPresent()) {
      return filled.get().apply(run);
    }
    AwsCalls calls = AwsCalls.ofBalancing(run, settings.limits().call(), elb);
    BalancersSeen seen = new BalancerObserver(elb, calls).look(settings, run);
    BalancerRules.Decision decision = BalancerRules.decide(settings, seen);
    return new Prepared<>(
        BalancerPlan.of(operation(), settings, seen, decision),
        acting -> BalancerPlan.carryOut(elb, settings, seen, decision, acting));
  }

  @Override
  public String toString() {
    List<String> wanted = new ArrayList<>(settings.ips());
    wanted.addAll(settings.instances());
    return "LoadBalancerUpdater[%s in %s]".formatted(wanted, settings.groups());
  }
}
