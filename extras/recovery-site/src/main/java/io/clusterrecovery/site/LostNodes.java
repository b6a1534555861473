package io.clusterrecovery.site;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.NodeRemover;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.List;

/**
 * Deletes the nodes of lost masters, and the pods in {@code kube-system} that were on them: {@code
 * kubeadm join} would go on to ask the members of etcd that those pods name. Does the same as
 * {@link NodeRemover}. Immutable and thread-safe; safe to run again.
 */
public final class LostNodes implements RecoveryStep<List<String>> {
  private final NodeRemover remover;

  /**
   * Creates the step. A node that is younger than the restore belongs to a new master of the same
   * name, and is left alone. If the kubelet of a lost node still reports, the step refuses.
   *
   * @param client stays the caller's
   * @param names the names of the lost nodes
   * @param restoredAt when the restore was verified
   */
  public LostNodes(ApiClient client, List<String> names, Instant restoredAt) {
    this.remover = NodeRemover.of(client, names, restoredAt);
  }

  @Override
  public String operation() {
    return remover.operation();
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    return remover.prepare(run);
  }

  @Override
  public String toString() {
    return remover.toString();
  }
}
