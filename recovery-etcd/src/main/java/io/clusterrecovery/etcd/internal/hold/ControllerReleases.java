package io.clusterrecovery.etcd.internal.hold;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import java.util.List;
import java.util.stream.Collectors;

/** Releases the controllers of several hosts as one step. */
public record ControllerReleases(List<RemoteHost> hosts) implements RecoveryStep<Boolean> {
  @Override
  public String operation() {
    return new ControllerRelease(hosts.get(0)).operation();
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    List<Prepared<Boolean>> each =
        hosts.stream().map(host -> new ControllerRelease(host).prepare(run)).toList();
    Plan.Builder plan =
        Plan.of(
            operation(), hosts.stream().map(RemoteHost::name).collect(Collectors.joining(", ")));
    each.stream()
        .flatMap(one -> one.plan().facts().stream())
        .distinct()
        .forEach(fact -> plan.fact(fact.name(), fact.value()));
    each.forEach(one -> one.plan().changes().forEach(plan::change));
    return new Prepared<>(
        plan.build(),
        acting -> each.stream().map(one -> one.act().apply(acting)).toList().contains(true));
  }
}
