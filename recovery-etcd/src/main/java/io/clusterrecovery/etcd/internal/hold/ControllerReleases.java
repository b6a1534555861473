package io.clusterrecovery.etcd.internal.hold;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.master.Eviction;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ends a hold: opens the API on all hosts, waits for the workers, and starts the controllers.
 *
 * @param workerWait empty if the caller has no client for the API
 * @param dangersAccepted whether the caller has decided to release them whatever has held them
 */
public record ControllerReleases(
    List<RemoteHost> hosts,
    EtcdCluster etcd,
    Optional<Consumer<RunContext>> workerWait,
    boolean dangersAccepted)
    implements RecoveryStep<Boolean> {
  @Override
  public String operation() {
    return Plans.RELEASE;
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    List<ControllerRelease> held =
        hosts.stream().flatMap(host -> ControllerRelease.find(host).stream()).toList();
    Plan.Builder plan =
        Plan.of(
            operation(), hosts.stream().map(RemoteHost::name).collect(Collectors.joining(", ")));
    held.stream()
        .flatMap(one -> one.describe().stream())
        .distinct()
        .forEach(fact -> plan.fact(fact.name(), fact.value()));
    held.stream()
        .flatMap(one -> one.held().dangers().stream())
        .distinct()
        .forEach(danger ->
            new HazardEntry(
                    danger.kind(),
                    // Not the restore's own subject: its plan has promised the hold.
                    "the release, for " + danger.subject(),
                    danger.words() + " The SDK does not check whether you have.",
                    "use " + Setting.RELEASE_CONTROLLERS,
                    dangersAccepted || run.asksBeforeChanges())
                .addTo(plan));
    if (held.isEmpty()) {
      plan.fact("controllers that wait", "none");
    } else if (workerWait.isEmpty() || !run.asksBeforeChanges()) {
      plan.warn("The controllers start whether the workers report or not. " + Eviction.DANGER);
    }
    held.forEach(one -> one.opening().ifPresent(plan::change));
    held.forEach(one -> plan.change(one.starting()));
    return new Prepared<>(
        plan.build(),
        acting -> {
          if (!held.isEmpty()) {
            release(held, acting.at("Kubernetes"));
          }
          hosts.forEach(host -> OpenTasks.close(acting, TaskSubject.API_PORT.of(host.name())));
          OpenTasks.close(acting, TaskSubject.HELD_CONTROLLERS.name());
          return !held.isEmpty();
        });
  }

  private void release(List<ControllerRelease> held, RunContext run) {
    // Kubelets act on an open API, so a person who declines the release must find it closed.
    run.confirm(held.stream().map(ControllerRelease::starting).toList());
    held.forEach(one -> one.openApi(run));
    workerWait.ifPresentOrElse(
        wait -> wait.accept(run),
        () ->
            run.remainsFor(
                TaskSubject.SILENT_WORKERS.name(),
                List.of(
                    "Check in a minute that 'kubectl get nodes' shows the workers as Ready. "
                        + Eviction.DANGER)));
    held.stream()
        .flatMap(one -> Stream.ofNullable(one.held().workers()))
        .findFirst()
        .ifPresent(workers -> workers.findUncorrected(etcd).leaveTasks(run));
    held.forEach(one -> one.startControllers(run));
  }
}
