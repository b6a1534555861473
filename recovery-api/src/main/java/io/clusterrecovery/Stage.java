package io.clusterrecovery;

import io.clusterrecovery.internal.plan.PostponedPlan;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The order of a recovery: each stage, and the stages that it needs. The next step is always the
 * first one in this list whose needs are met. A caller's step belongs to the stage that it follows.
 *
 * <p>Service comes first. Slow outside systems get their changes as soon as that is safe, and the
 * run waits for them only where it needs the result.
 *
 * <p>{@link RecoveryStepsWriter} and {@link StagedSteps} give each step its stage, and sort the
 * steps before the plan. A platform adds needs by its {@link RecoveryOrder}. {@link CloudSteps}
 * splits DNS and load balancer into a {@link Submission} and a wait; if the run can do without
 * them, a {@link PostponedPlan} replaces their refusals. {@link StepTurns} then runs one step at a
 * time, and {@link BetweenStepsObserver} lets a TTL pass meanwhile. In a resume, {@link
 * JournaledOrder} keeps the order, and {@link ResumedChecks} keeps the checks from blocking the
 * release.
 *
 * <p>A target and a DNS name of the API both send clients to a new master. So both also wait while
 * a new master that is no voter runs etcd, or an API server that needs its own member. An early
 * change that fails is repeated with the usual limits before the step that waits for it, so a
 * listener sees the same step fail and start again.
 *
 * <p>If the rollout of OpenShift's operators fails, or an optional step finds that a lost master
 * runs, the run takes the backup and then fails. Time is reserved for the fresh snapshot: the last
 * tenth of the run's deadline, at most 10 minutes.
 */
enum Stage {
  // The control plane serves again.
  RESTORE,
  NEW_ADDRESSES(RESTORE),
  SUBMIT_DNS(NEW_ADDRESSES), // the restore's gate must find the old members by their names
  RELEASE(RESTORE),
  // Sends clients to new masters, by targets and by DNS. A new API server would lead past the hold.
  REGISTER_TARGETS(NEW_ADDRESSES, RELEASE),
  AFTER_RESTORE(RELEASE),
  API(AFTER_RESTORE),
  FORGETTING(API),

  // The control plane is redundant again.
  NEW_HOSTS(NEW_ADDRESSES, FORGETTING),
  APPROVAL(NEW_HOSTS),
  NODES(APPROVAL),
  DNS(SUBMIT_DNS, NEW_HOSTS),
  GROWTH(DNS),
  OPERATORS(GROWTH, NODES),
  CLEANING(OPERATORS),
  BACKUP(CLEANING),
  BALANCER(REGISTER_TARGETS, DNS, NODES), // waits for healthy targets, and removes the old ones
  END(BACKUP, BALANCER);

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<Stage> needs;

  Stage(Stage... needs) {
    this.needs = List.of(needs);
  }

  /** {@return the needs that the platform's order and the caller's settings add} */
  private Stream<Stage> furtherNeeds(RecoverySettings<?> recovery, boolean lateBalancer) {
    boolean growthLast = recovery.order() == RecoveryOrder.GROWTH_LAST;
    boolean oneByOne = recovery.order() == RecoveryOrder.ONE_BY_ONE;
    return switch (this) {
      // Hosts that have yet to be made come after the service.
      case NEW_ADDRESSES -> FORGETTING.onlyIf(!recovery.hasGivenMasters());
      // Nothing else would keep requests from an API server whose own member does not vote yet.
      case REGISTER_TARGETS -> GROWTH.onlyIf(!growthLast && recovery.targetObjection().isEmpty());
      case NODES -> GROWTH.onlyIf(oneByOne);
      case DNS -> NODES.onlyIf(!oneByOne);
      case GROWTH -> BALANCER.onlyIf(growthLast && !lateBalancer);
      case OPERATORS -> BALANCER.onlyIf(!lateBalancer);
      case BALANCER -> GROWTH.onlyIf(!growthLast || lateBalancer);
      default -> Stream.empty();
    };
  }

  /**
   * {@return the stages that this one needs, also through others}
   *
   * @param lateBalancer whether the other stages can do without the load balancer
   */
  Set<Stage> allNeeds(RecoverySettings<?> recovery, boolean lateBalancer) {
    Set<Stage> all = EnumSet.noneOf(Stage.class);
    for (Stage need :
        Stream.concat(needs.stream(), furtherNeeds(recovery, lateBalancer)).toList()) {
      if (all.add(need)) {
        all.addAll(need.allNeeds(recovery, lateBalancer));
      }
    }
    return all;
  }

  /** {@return the stage that ends with a part and the caller's steps after that part} */
  static Stage of(RecoveryPart part, RecoveryOrder order) {
    return switch (part) {
      case RESTORE -> AFTER_RESTORE;
      case API -> API;
      case FORGETTING -> FORGETTING;
      case MASTERS -> NEW_HOSTS;
      case APPROVAL -> order == RecoveryOrder.ONE_BY_ONE ? GROWTH : APPROVAL;
      case NODES -> NODES;
      case DNS -> DNS;
      case BALANCER -> BALANCER;
      case GROWTH -> GROWTH;
      case OPERATORS -> OPERATORS;
      case CLEANING -> CLEANING;
      case BACKUP -> BACKUP;
    };
  }

  private Stream<Stage> onlyIf(boolean needed) {
    return needed ? Stream.of(this) : Stream.empty();
  }
}
