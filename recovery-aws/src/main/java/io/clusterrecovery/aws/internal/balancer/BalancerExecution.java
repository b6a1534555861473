package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/**
 * Carries the moves of all groups out, phase by phase: all in, all healthy, then the others out, so
 * that a new target that fails leaves every old one of every group where it is.
 */
final class BalancerExecution {
  private static final Duration PACE = Duration.ofSeconds(1);

  private final BalancerLimits limits;
  private final DeregistrationRules departures;
  private final List<GroupActions> allActions;
  private final RunContext run;
  private final AwsCalls calls;
  private final BalancerCalls changes;
  private final BalancerObserver observer;
  private final List<String> tasks = new ArrayList<>();

  BalancerExecution(
      ElasticLoadBalancingV2Client elb,
      BalancerSettings settings,
      List<GroupActions> allActions,
      RunContext run) {
    this.limits = settings.limits();
    this.departures = new DeregistrationRules(settings.floor());
    this.allActions = allActions;
    this.run = run;
    this.calls = AwsCalls.ofBalancing(run, limits.call(), elb);
    this.changes = new BalancerCalls(elb, run, calls);
    this.observer = new BalancerObserver(elb, calls);
  }

  List<LoadBalancerResult.Updated> result() {
    List<TargetsBefore> before =
        allActions.stream().map(m -> TargetsBefore.of(run, m.seen())).toList();
    allActions.stream().filter(m -> !m.in().isEmpty()).forEach(changes::register);
    allActions.forEach(this::awaitIn);
    allActions.forEach(this::deregister);
    List<LoadBalancerResult.Updated> updated = new ArrayList<>();
    for (int i = 0; i < allActions.size(); i++) {
      GroupActions group = allActions.get(i);
      TargetList now = settled(group, before.get(i));
      updated.add(before.get(i).updated(group, now));
      tasks.addAll(BalancerGoal.outsideZones(group, now));
    }
    return updated;
  }

  /** {@return the tasks that the updated groups leave} */
  List<String> tasks() {
    return List.copyOf(tasks);
  }

  private void awaitIn(GroupActions group) {
    String what = group.awaited().isEmpty() ? "registered" : "healthy";
    Wait wait = Wait.named("targets of " + group.name() + " " + what, limits.healthy());
    await(group, wait, "the old targets are all still registered", now -> serving(group, now));
  }

  private static Poll<TargetList> serving(GroupActions group, TargetList now) {
    Optional<Refusal> unusable = BalancerRules.unusable(group, now);
    if (unusable.isPresent()) {
      return Poll.never(unusable.get().code(), unusable.get().found(), unusable.get().next());
    }
    String lacking = now.lacking(group.wanted(), group.awaited());
    return lacking.isEmpty() ? Poll.done(now) : Poll.notYet(lacking);
  }

  private void deregister(GroupActions group) {
    List<Target> left = new ArrayList<>();
    List<Change> confirmed = new ArrayList<>();
    while (left.size() < group.out().size()) {
      List<TargetSeen> batch = awaitDeparture(group, left);
      if (batch.isEmpty()) {
        return;
      }
      List<Change> open =
          group.deregistrations(batch).stream()
              .filter(change -> !confirmed.contains(change))
              .toList();
      if (run.asksBeforeChanges() && !open.isEmpty()) {
        // The targets' health is read again after the answer.
        run.confirm(open);
        confirmed.addAll(open);
        continue;
      }
      changes.deregister(group, batch);
      batch.forEach(t -> left.add(t.target()));
    }
  }

  // Health is as it was a moment ago, so each departure is decided on a look of its own.
  private List<TargetSeen> awaitDeparture(GroupActions group, List<Target> left) {
    Wait wait =
        Wait.named("targets of " + group.name() + " that can be deregistered", limits.healthy());
    try {
      return calls.await(wait.every(PACE), () -> departure(group, now(group).besides(left)));
    } catch (RecoveryException e) {
      throw e.code() == Code.WAIT_TIMED_OUT ? floorNotKept(group, e) : e;
    }
  }

  private Poll<List<TargetSeen>> departure(GroupActions group, TargetList now) {
    List<TargetSeen> present = now.registeredAmong(group.leaving());
    List<TargetSeen> unnamed = BalancerRules.unnamed(present, group.named());
    if (!unnamed.isEmpty()) {
      Refusal refusal = BalancerRules.unnamed(group.name(), unnamed);
      return Poll.never(refusal.code(), refusal.found(), refusal.next());
    }
    List<TargetSeen> next = departures.next(now, group.leaving());
    return next.isEmpty() && !present.isEmpty() ? Poll.notYet(now.toString()) : Poll.done(next);
  }

  private RecoveryException floorNotKept(GroupActions group, RecoveryException e) {
    String found =
        "Target group %s would have fewer than %s healthy targets. %s"
            .formatted(group.name(), departures.floor(), e.found());
    String next =
        "Make the new targets healthy, then run this step again. The targets that are healthy now"
            + " stay registered.";
    return run.failure(Code.LAST_HEALTHY_TARGET, found, next, e);
  }

  private TargetList settled(GroupActions group, TargetsBefore before) {
    if (!group.alone()) {
      return calls.repeatable(
          "reading targets of " + group.name(), limit -> observer.targets(group.arn(), limit));
    }
    Wait wait = Wait.named("old targets of " + group.name() + " drained", limits.drained());
    String old = "the old targets were deregistered when all new targets were healthy";
    // AWS shows "draining" for the whole delay, also for a dead host, which has no connections.
    List<Target> alive = new ArrayList<>(group.leavingAlive());
    before.registered().stream().filter(Registration::healthy).forEach(r -> alive.add(r.target()));
    List<Target> draining = group.delayOver(limits.drained()).isPresent() ? List.of() : alive;
    return await(group, wait, old, now -> settled(group, now, draining));
  }

  /**
   * @param draining the old targets whose draining is awaited
   */
  static Poll<TargetList> settled(GroupActions group, TargetList now, List<Target> draining) {
    TargetList others = now.besides(group.wanted());
    List<TargetSeen> strange = others.besides(group.leaving()).registered();
    if (!strange.isEmpty()) {
      return Poll.never(
          Code.CONCURRENT_CHANGE,
          "Somebody else registered targets in %s in the meantime: %s."
              .formatted(group.name(), new TargetList(strange)),
          "Find out who else changes this target group, then run this step again.");
    }
    List<TargetSeen> left =
        others.used().targets().stream()
            .filter(t -> t.registered() || draining.contains(t.target()))
            .toList();
    return left.isEmpty() ? serving(group, now) : Poll.notYet(new TargetList(left).toString());
  }

  private TargetList await(
      GroupActions group, Wait wait, String old, Function<TargetList, Poll<TargetList>> judge) {
    TargetList[] seen = {new TargetList(List.of())};
    try {
      return calls.await(
          wait.every(PACE),
          () -> {
            seen[0] = now(group);
            return judge.apply(seen[0]);
          });
    } catch (RecoveryException e) {
      throw atLimit(group, seen[0], old, e);
    }
  }

  // A target that fails its checks is known to be bad; one still being checked is only late.
  private RecoveryException atLimit(
      GroupActions group, TargetList seen, String old, RecoveryException e) {
    if (e.code() != Code.WAIT_TIMED_OUT || !seen.failsChecks(group.awaited())) {
      return e;
    }
    return run.failure(
        Code.TARGET_UNHEALTHY,
        "In target group %s %s; %s."
            .formatted(group.name(), seen.lacking(group.wanted(), group.awaited()), old),
        "Find out why the health checks of these targets fail, then run this step again.",
        e);
  }

  private TargetList now(GroupActions group) {
    return calls.look(limit -> observer.targets(group.arn(), limit));
  }
}
