package io.clusterrecovery.site;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.RestoreResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes a master of an empty host, when no old master is left. {@code recovery-backup} does that
 * from a backup; see {@link ClusterRestore#whenNoneIsLeft}.
 */
public interface FirstMaster {
  /** Makes a {@link FirstMaster} for one recovery. */
  @FunctionalInterface
  interface Factory {
    /**
     * {@return what sets up the first of these new masters}
     *
     * @param hosts the way to each of them
     * @throws RefusedException if the platform has no recovery on empty hosts
     */
    FirstMaster of(List<Master> masters, Function<Master, RemoteHost> hosts);
  }

  /** {@return the platform by which etcd is restored, and the other new masters join} */
  SitePlatform platform();

  /**
   * {@return the step that sets etcd up on the host, without data} etcd must not start before the
   * restore, also not after a reboot. Once the step is done, its plan has no changes.
   */
  RecoveryStep<?> setUp();

  /** Adds the steps that complete the master after the restore. */
  void addSteps(LostMastersRecoveryBuilder<RestoreResult> recovery);

  /** {@return how etcd and the API server will be set up on the host} */
  EtcdSetup etcd();

  /**
   * {@return a certificate, key or kubeconfig to use in place of the host's; empty once the host
   * has its own}
   */
  Optional<Secret> credentials(String path);
}
