package io.clusterrecovery.site;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;
import java.util.List;

/**
 * Lets masters join again with empty data. Hosts that etcd does not list are fenced first, and only
 * then can the growth be planned.
 */
record Rejoin(MemberRetirer fencing, MemberExpander growth) implements RecoveryStep<Membership> {
  static final String TITLE = "let masters join again";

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
