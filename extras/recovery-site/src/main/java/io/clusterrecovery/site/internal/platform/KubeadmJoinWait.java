package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SkippedStep;
import java.util.function.BooleanSupplier;

/**
 * Waits for the SDK's own {@code kubeadm join}. If that has failed or was never started, a person
 * may have joined the master. Then the node decides: kubeadm gives it its role after etcd has
 * joined (the phase {@code mark-control-plane}).
 *
 * @param joined asks whether the node is a Ready master
 */
public record KubeadmJoinWait(RecoveryStep<?> ownJoin, BooleanSupplier joined)
    implements RecoveryStep<Boolean> {
  public static KubeadmJoinWait of(Master master, Site site) {
    return new KubeadmJoinWait(
        KubeadmJoin.ended(master.name(), site.host(master)),
        () -> ControlPlane.hasReadyMaster(site.kubernetes(), master));
  }

  @Override
  public String operation() {
    return ownJoin.operation();
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Prepared<Boolean> own = ownJoin.map(result -> true).prepare(run);
    if (!own.plan().refusals().isEmpty() && joined.getAsBoolean()) {
      return new SkippedStep(operation(), "the node is a Ready master").prepare(run);
    }
    return new Prepared<>(own.plan(), acting -> await(own, acting));
  }

  private boolean await(Prepared<Boolean> own, RunContext run) {
    try {
      return own.act().apply(run);
    } catch (RecoveryException e) {
      if (e.code() != Code.COMMAND_FAILED || !isJoinedDespite(e)) {
        throw e;
      }
      run.line(e.found() + " The node is a Ready master now, so the run goes on.");
      return true;
    }
  }

  private boolean isJoinedDespite(RecoveryException failure) {
    try {
      return joined.getAsBoolean();
    } catch (RecoveryException unknown) {
      failure.addSuppressed(unknown);
      return false;
    }
  }
}
