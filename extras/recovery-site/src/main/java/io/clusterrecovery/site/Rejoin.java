package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lets masters join again with empty data. Hosts that etcd does not list are fenced first, and only
 * then can the growth be planned.
 */
record Rejoin(MemberRetirer fencing, MemberExpander growth) implements RecoveryStep<Membership> {
  static final String TITLE = "let masters join again";

  /** {@return the plan's words for this step, if these masters get empty data} */
  static String intent(List<Master> emptied) {
    return emptied.isEmpty()
        ? "make sure that each added member votes"
        : "move the old data on %s aside, and add each to etcd"
            .formatted(emptied.stream().map(Master::name).collect(Collectors.joining(", ")));
  }

  @Override
  public String operation() {
    return TITLE;
  }

  @Override
  public List<RemoteHost> hosts() {
    return growth.hosts();
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    Prepared<Membership> fence = fencing.prepare(run);
    return fence.plan().satisfied()
        ? growth.prepare(run)
        : new Prepared<>(
            fence.plan(),
            acting -> {
              var unused = fence.act().apply(acting);
              return acting.carryOut(growth);
            });
  }
}
