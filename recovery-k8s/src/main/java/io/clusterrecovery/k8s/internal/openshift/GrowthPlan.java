package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.OptionalReads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operator's remaining work.
 *
 * @param masters all that shall have a vote
 * @param limit for all of it
 * @param stallLimit how long nothing may change
 */
public record GrowthPlan(
    KubeApi api, MemberList members, List<Master> masters, Duration limit, Duration stallLimit) {
  public static final String OPERATION = "await etcd's growth by its operator";
  private static final String VOTES = "votes";

  public Prepared<List<MemberList.Entry>> prepared(RunContext run) {
    Optional<JsonObject> operator =
        new ApiCalls(api, run).read("read etcd's operator", () -> EtcdOperator.find(api));
    GrowthView view = new GrowthView(members.members(), operator.orElseGet(JsonObject::new));
    List<Master> missing = view.missing(masters);
    Plan.Builder plan = Plan.of(OPERATION, api.address());
    masters.forEach(
        master -> plan.fact(master.name(), missing.contains(master) ? "has no vote" : VOTES));
    view.others(masters).forEach(other -> plan.note("Another member of etcd: " + other + "."));
    if (!missing.isEmpty()) {
      plan.change(GrowthRun.change(missing));
      plan.note("Now: " + view.shown(masters) + ".");
    }
    OptionalReads reads = new OptionalReads();
    GrowthMachines machines =
        new ApiCalls(api, run).read("read the Machines", () -> GrowthMachines.of(api, reads));
    reads.warnings().forEach(plan::warn);
    machines.refusal(missing).ifPresent(plan::refuse);
    machines
        .task()
        .ifPresent(task -> OpenTasks.plan(plan, Task.about(TaskSubject.OLD_MACHINES.name(), task)));
    if (!missing.isEmpty() && operator.isEmpty()) {
      plan.refuse(
          Code.OPERATOR_STALLED,
          "The cluster has no %s, so nobody adds members.".formatted(EtcdOperator.ETCDS),
          "Add the members %s.".formatted(Setting.WITH_EXPANDER));
    }
    view.idleness().ifPresent(plan::refuse);
    return new Prepared<>(
        allowFinished(plan.build(), missing),
        own -> {
          List<MemberList.Entry> grown =
              missing.isEmpty()
                  ? view.members()
                  : new GrowthRun(
                          api, members, masters, stallLimit, own.at("OpenShift's operators"))
                      .awaitVotes(missing, limit);
          // A client that may not read Machines or nodes sees no orphan, which proves nothing.
          if (!machines.machines().isEmpty() && reads.warnings().isEmpty()) {
            own.remainsFor(TaskSubject.OLD_MACHINES.name(), machines.task().stream().toList());
          }
          TaskSubject.joinedAt(masters.stream().map(Master::address).toList())
              .forEach(subject -> OpenTasks.close(own, subject));
          return grown;
        });
  }

  /** The operator adds members whether or not this step runs. */
  private Plan allowFinished(Plan plan, List<Master> missing) {
    Change change = GrowthRun.change(missing);
    return FinishedWork.allow(
        plan,
        masters.stream().map(master -> new Fact(master.name(), VOTES)).toList(),
        List.of(
            new FinishedWork.Summary(
                change.id(), change.toString(), missing.stream().map(Master::name).toList())));
  }
}
