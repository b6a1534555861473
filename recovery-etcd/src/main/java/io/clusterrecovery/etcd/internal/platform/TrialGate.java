package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import java.util.List;

/** The gate of a restore that is only planned, to learn what its host would refuse. */
public record TrialGate() implements RestoreMethod.Gate {
  @Override
  public List<Change> changes() {
    return List.of();
  }

  @Override
  public void pass(RunContext run) {
    throw new IllegalStateException("a trial is never carried out");
  }
}
