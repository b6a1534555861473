package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/** Shows what was decided for target groups, and carries it out. */
public final class BalancerPlan {
  private BalancerPlan() {}

  public static Plan of(
      String operation,
      BalancerSettings settings,
      BalancersSeen seen,
      BalancerRules.Decision decision) {
    Plan.Builder plan = Plan.of(operation, "target groups " + names(seen.groups()));
    for (GroupSeen group : BalancerRules.internalFirst(seen.groups())) {
      // Health moves by itself, so it is a note; the plan rests on the registrations.
      group.targets().registered().stream()
          .map(t -> registration(group.name(), t.target()))
          .sorted(Comparator.comparing(Fact::name))
          .forEach(fact -> plan.fact(fact.name(), fact.value()));
      group.targets().targets().forEach(t -> plan.note(group.name() + ": " + t.shown()));
    }
    for (LoadBalancerResult.ManagedByCluster group : decision.managed()) {
      plan.fact(
          group.name() + " is managed by the cluster itself, according to its tag", group.tag());
    }
    managedTasks(decision).forEach(plan::remains);
    BalancerGoal goal = new BalancerGoal(settings, decision.allActions());
    goal.warnings().forEach(plan::warn);
    seen.warnings().forEach(plan::warn);
    List<Target> leaving =
        decision.allActions().stream().flatMap(m -> m.leaving().stream()).toList();
    goal.tasks(seen.others(), leaving)
        .forEach((subject, tasks) ->
            tasks.forEach(task -> OpenTasks.plan(plan, Task.about(subject, task))));
    goal.cleared().forEach(subject -> OpenTasks.willClose(plan, subject));
    decision.allActions().forEach(m -> m.registrations().forEach(plan::change));
    decision.allActions().forEach(m -> m.deregistrations().forEach(plan::change));
    decision.refusals().forEach(plan::refuse);
    seen.groups().forEach(group -> refuseForSurvivors(settings, group, decision, plan));
    if (!settings.registersOnly()) {
      plan.takes("some minutes: AWS checks new targets, and drains old ones");
    }
    if (settings.managedAccepted()) {
      plan.forced(Setting.MANAGED_BY_CLUSTER.toString());
    }
    return allowFinished(plan.build(), decision.allActions());
  }

  public static LoadBalancerResult carryOut(
      ElasticLoadBalancingV2Client elb,
      BalancerSettings settings,
      BalancersSeen seen,
      BalancerRules.Decision decision,
      RunContext run) {
    RunContext atAws = run.at("AWS");
    BalancerExecution execution =
        new BalancerExecution(elb, settings, decision.allActions(), atAws);
    List<LoadBalancerResult.Updated> updated = execution.result();
    List<Target> gone =
        updated.stream().flatMap(u -> u.deregistered().stream()).map(Registration::target).toList();
    List<String> tasks = new ArrayList<>(managedTasks(decision));
    tasks.addAll(execution.tasks());
    tasks.forEach(run::remains);
    Map<String, List<String>> ofGroups =
        new BalancerGoal(settings, decision.allActions()).tasks(seen.others(), gone);
    ofGroups.forEach(run::remainsFor);
    ofGroups.values().forEach(tasks::addAll);
    OpenTasks.keepOnly(run, tasks);
    List<LoadBalancerResult.Group> groups = new ArrayList<>(updated);
    groups.addAll(decision.managed());
    return new LoadBalancerResult(groups, run.changed(), run.remaining());
  }

  private static void refuseForSurvivors(
      BalancerSettings settings,
      GroupSeen group,
      BalancerRules.Decision decision,
      Plan.Builder plan) {
    decision.allActions().stream()
        .filter(actions -> actions.name().equals(group.name()))
        .flatMap(actions -> actions.leaving().stream())
        .filter(target -> settings.dropsSurvivor(target, group))
        .forEach(target ->
            plan.refuse(
                Code.TARGET_NOT_NAMED,
                "%s would leave %s, but it is a surviving master.".formatted(target, group.name()),
                "Check the addresses that you have given. If that master is lost too, say so first."));
  }

  private static List<String> managedTasks(BalancerRules.Decision decision) {
    return new LoadBalancerResult(List.copyOf(decision.managed()), List.of(), List.of())
        .remaining();
  }

  private static String names(List<GroupSeen> groups) {
    return groups.stream().map(GroupSeen::name).collect(Collectors.joining(", "));
  }

  private static Fact registration(String group, Target target) {
    return new Fact(target + " in " + group, "registered");
  }

  private static Plan allowFinished(Plan plan, List<GroupActions> groups) {
    List<Fact> done = new ArrayList<>(plan.facts());
    done.removeIf(fact -> FinishedWork.isAdvice(fact, plan));
    for (GroupActions group : groups) {
      group.leaving().forEach(target -> done.remove(registration(group.name(), target)));
      group.in().forEach(added -> done.add(registration(group.name(), added.target())));
    }
    return FinishedWork.allow(plan, done);
  }
}
