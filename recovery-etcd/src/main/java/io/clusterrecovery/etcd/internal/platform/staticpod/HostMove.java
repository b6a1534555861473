package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.Actions;
import java.util.List;

/**
 * The change of a host's files to its new address. It follows the stop of the control plane there.
 */
public interface HostMove {
  /** {@return the manifests as they will be} */
  StaticPodFiles moved();

  List<Refusal> refusals();

  void describe(Plan.Builder plan);

  /** {@return the change} Its id begins with the phase. */
  Actions actions(String phase);
}
