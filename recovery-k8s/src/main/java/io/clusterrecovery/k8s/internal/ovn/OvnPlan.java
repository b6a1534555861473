package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.OvnAction;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks at OVN-Kubernetes, and plans its renewal. */
public record OvnPlan(KubeApi api, OvnSettings settings, Set<String> lost, OvnScope scope) {
  public static final String OPERATION = "renew OVN-Kubernetes";

  public OvnPlan on(OvnScope nodes) {
    return new OvnPlan(api, settings, lost, nodes);
  }

  public Prepared<List<Change>> prepared(RunContext run) {
    OptionalReads reads = new OptionalReads();
    Optional<OvnObservation> observation =
        new ApiCalls(api, run)
            .read("read the cluster's network", () -> OvnObservation.of(this, reads));
    Plan.Builder plan = Plan.of(OPERATION, api.address());
    if (observation.isEmpty()) {
      plan.fact("OVN-Kubernetes", "not on this cluster");
      return new Prepared<>(plan.build(), own -> List.of());
    }
    OvnRules rules = new OvnRules(api, settings, observation.get());
    List<OvnRenewalAction> actions =
        rules.actions().stream().filter(action -> !action.isDone(run)).toList();
    describe(rules, observation.get(), plan);
    reads.warnings().forEach(plan::warn);
    actions.forEach(action -> plan.change(action.change()));
    return new Prepared<>(
        plan.build(),
        own -> {
          observation
              .get()
              .nodes()
              .forEach(node -> OpenTasks.close(own, TaskSubject.DEAD_NODE.of(node)));
          if (!actions.isEmpty() && rules.awaitsMembers()) {
            new OvnMembers(api, observation.get().facts()).awaitCurrent(own.at("OVN-Kubernetes"));
          }
          actions.forEach(action -> action.carryOut(own.at("OVN-Kubernetes")));
          observation.get().nodes().stream()
              .filter(node -> !rules.left().contains(node))
              .forEach(node -> OpenTasks.close(own, TaskSubject.OVN_DATABASES.of(node)));
          return own.changed();
        });
  }

  private void describe(OvnRules rules, OvnObservation observation, Plan.Builder plan) {
    plan.fact("release", observation.release().toString());
    for (OvnAction action : OvnAction.values()) {
      if (!settings.does(action)) {
        plan.forced(Setting.WITHOUT_OVN_ACTION.with(action));
      }
    }
    if (!observation.dead().isEmpty()) {
      plan.warn(
          "These nodes are skipped, because their kubelets do not report: %s."
              .formatted(String.join(", ", observation.dead())));
      observation
          .dead()
          .forEach(node ->
              OpenTasks.plan(
                  plan, Task.about(TaskSubject.DEAD_NODE.of(node), rules.taskOfDead(node))));
    }
    if (!rules.left().isEmpty()) {
      plan.warn(
          "OVN's databases stay on %s, because you have not given these hosts. If pods there have no network, run on the host: %s"
              .formatted(String.join(", ", rules.left()), rules.byHand()));
      List<Task.Part> left =
          rules.left().stream()
              .map(node -> new Task.Part(TaskSubject.OVN_DATABASES.of(node), node))
              .toList();
      OpenTasks.plan(
          plan,
          Task.listing(
              left,
              ", ",
              nodes ->
                  "If pods on %s have no network, renew OVN's databases there: %s"
                      .formatted(nodes, rules.byHand())));
    }
    if (!rules.withoutPods().isEmpty()) {
      plan.warn(
          "OVN-Kubernetes has no pod on %s. If these are not the names of nodes, correct them."
              .formatted(String.join(", ", rules.withoutPods())));
    }
  }
}
