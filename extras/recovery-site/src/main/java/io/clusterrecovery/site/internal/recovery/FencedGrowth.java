package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;

/** Fences the hosts that etcd does not list. Only then can their growth be planned. */
public record FencedGrowth(MemberRetirer fencing, MemberExpander growth)
    implements RecoveryStep<Membership> {
  @Override
  public String operation() {
    return Rejoin.TITLE;
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    Prepared<Membership> fence = fencing.prepare(run);
    return fence.plan().satisfied()
        ? growth.prepare(run)
        : new Prepared<>(
            fence.plan(),
            acting -> {
              var _ = fence.act().apply(acting);
              return acting.carryOut(growth);
            });
  }
}
