package io.clusterrecovery.etcd.internal.platform.openshift41;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a signer.
 *
 * @param hostname the label of the host's node
 * @param kubeconfigs files on the host, in the order in which they are preferred
 * @param life after how long the kubelet ends the pod
 */
public record SignerSettings(
    RemoteHost host,
    SignerPods pods,
    String hostname,
    List<String> kubeconfigs,
    Optional<OcLogin> login,
    String registryConfig,
    Duration life,
    Duration startLimit) {

  /** The signer's port. */
  public static final int PORT = 9943;

  /** Copies the list. */
  public SignerSettings {
    kubeconfigs = List.copyOf(kubeconfigs);
  }

  public ReleaseImages images(RunContext run) {
    String lines =
        run.once(
            "release-images",
            () -> ReleaseImages.of(host, registryConfig, kubeconfigs, login).lines());
    return ReleaseImages.parse(lines).orElseThrow();
  }
}
