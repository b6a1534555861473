package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.site.internal.recovery.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Adds the new masters to etcd, in the platform's way. */
public record FilledGrowth(Succession succession, Site site) {

  public MemberExpander.Builder builder() {
    return succession
        .filling(
            () -> whole(List.of()),
            masters -> whole(masters).within(this::tellingOfLeftOut),
            this::preview)
        .attachTo(MemberExpander.on(site.etcd()));
  }

  private MemberExpander.Builder whole(List<Master> masters) {
    if (site.settings().layout().stacked()) {
      return site.settings().platform().expander(site.recoverySite(), masters);
    }
    MemberExpander.Builder expander = site.expander(masters);
    site.parts().newStarter().ifPresent(expander::starter);
    return expander;
  }

  /** A restore has fenced the other living masters, and this growth adds only the new ones. */
  private RecoveryStep<Membership> tellingOfLeftOut(RecoveryStep<Membership> growth) {
    return new ForwardingStep<>(
        growth,
        run -> {
          Prepared<Membership> own = growth.prepare(run);
          Plan.Builder plan = own.plan().toBuilder();
          warnOfLeftOut(run, plan);
          return new Prepared<>(plan.build(), acting -> withTasks(own.act().apply(acting), acting));
        });
  }

  private void warnOfLeftOut(RunContext run, Plan.Builder plan) {
    if (Composition.mayFollowRestore(run)) {
      others()
          .forEach(master ->
              plan.warn(
                  "%s is not named as lost, but stays out of etcd after the restore. The whole recovery would let it join again."
                      .formatted(master.name())));
    }
  }

  private Membership withTasks(Membership grown, RunContext run) {
    List<String> remaining = new ArrayList<>(grown.remaining());
    for (Master master : others()) {
      String name = site.settings().memberName(master);
      List<String> tasks =
          grown.members().stream().anyMatch(member -> member.name().equals(name))
              ? List.of()
              : List.of(
                  "Let %s join again: it is no member of etcd. 'recover diagnose' prints the command."
                      .formatted(master.name()));
      run.remainsFor(TaskSubject.NOT_REJOINED.of(master.name()), tasks);
      remaining.addAll(tasks);
    }
    return new Membership(grown.clusterId(), grown.members(), grown.changed(), remaining);
  }

  private List<Master> others() {
    return site.settings().layout().rejoining().stream()
        .filter(master -> !succession.masters().names().contains(master.name()))
        .toList();
  }

  private Plan preview(
      RunContext run,
      String operation,
      List<Master> there,
      Function<List<Master>, RecoveryStep<?>> step) {
    Plan.Builder plan = Plan.of(operation, "etcd on " + site.survivor().name());
    for (String name : succession.masters().names()) {
      String unknown = "new-master.invalid";
      Master master =
          there.stream()
              .filter(one -> one.name().equals(name))
              .findFirst()
              .orElse(new Master(name, unknown));
      String url = site.settings().peerUrl(master).toString().replace(unknown, "ADDRESS");
      plan.change(
          Change.of(
              "grow/" + name,
              "add %s to etcd at %s".formatted(name, url),
              name,
              "no member",
              "voter"));
    }
    warnOfLeftOut(run, plan);
    if (site.settings().layout().stacked()) {
      site.settings().platform().checkAdmission(site.recoverySite()).forEach(plan::refuse);
    }
    return plan.build();
  }
}
