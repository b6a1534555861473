package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.LabHost;
import java.util.List;
import java.util.function.Consumer;

/**
 * A lab whose hosts take SSH connections, and whose Kubernetes is to come up.
 *
 * @param hosts the first masters, in the order of their slots
 * @param cluster the API of the first of them
 * @param first the same API, for single calls
 * @param token what kubelets ask for their first certificate by
 * @param say hears what has come up
 */
public record LabStarting(
    List<LabHost> hosts,
    LabKubernetes cluster,
    KubeApi first,
    LabPki pki,
    Kubeadm kubeadm,
    BootstrapToken token,
    Consumer<String> say) {
  public LabStarting {
    hosts = List.copyOf(hosts);
  }

  public void awaitApi() {
    cluster.awaitApi();
    say.accept("the API server is ready");
  }

  /** Lets kubelets ask for certificates once the API is ready. */
  public void admitKubelets() {
    awaitApi();
    cluster.admitKubelets(token.id(), token.secret());
  }

  public void awaitNodes() {
    cluster.awaitNodes(hosts.stream().map(LabHost::name).toList());
    say.accept("all nodes are Ready");
  }
}
