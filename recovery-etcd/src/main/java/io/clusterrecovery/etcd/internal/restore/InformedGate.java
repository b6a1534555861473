package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import java.util.List;
import java.util.Optional;

/** A gate that also tells a method what the plan has found out about the old cluster. */
record InformedGate(Gate gate, Optional<OldCluster> oldCluster, long raisedRevision)
    implements Gate {
  @Override
  public List<Change> changes() {
    return gate.changes();
  }

  @Override
  public void pass(RunContext run) {
    gate.pass(run);
  }

  @Override
  public void pass(RunContext run, List<Change> stop) {
    gate.pass(run, stop);
  }

  @Override
  public void passBeforeSwap(RunContext run) {
    gate.passBeforeSwap(run);
  }

  @Override
  public void passBeforeStart(RunContext run) {
    gate.passBeforeStart(run);
  }
}
