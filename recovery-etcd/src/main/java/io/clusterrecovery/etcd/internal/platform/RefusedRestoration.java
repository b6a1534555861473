package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;

/** Stands in for a restore that the plan refuses. */
public record RefusedRestoration() implements Restoration {
  @Override
  public boolean inPlace() {
    return false;
  }

  @Override
  public boolean serving() {
    return false;
  }

  @Override
  public void carryOut(RunContext run) {
    throw new IllegalStateException("a plan with refusals is not carried out");
  }
}
