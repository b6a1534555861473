package io.clusterrecovery.site;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import java.util.List;

/** The first step of a renewal, which also compares the data of the members that will restart. */
record FirstRenewal(
    RecoveryStep<Boolean> renewal, ClusterDescription cluster, List<ClusterHost> restarted)
    implements RecoveryStep<Boolean> {
  @Override
  public String operation() {
    return renewal.operation();
  }

  @Override
  public List<RemoteHost> hosts() {
    return renewal.hosts();
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    ClusterOperations.of(cluster)
        .historyCheck()
        .build()
        .checkRestartOf(restarted.stream().map(ClusterHost::member).toList());
    return renewal.prepare(run);
  }
}
