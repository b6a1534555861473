package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.site.internal.recovery.Site;
import java.util.List;
import java.util.function.Function;

/** Adds the new masters to etcd, in the platform's way. */
public record FilledGrowth(Succession succession, Site site) {

  public MemberExpander.Builder builder() {
    return succession
        .filling(() -> whole(List.of()), this::whole, this::preview)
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
    if (site.settings().layout().stacked()) {
      site.settings().platform().checkAdmission(site.recoverySite()).forEach(plan::refuse);
    }
    return plan.build();
  }
}
