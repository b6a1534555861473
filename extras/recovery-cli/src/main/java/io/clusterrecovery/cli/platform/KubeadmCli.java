package io.clusterrecovery.cli.platform;

/**
 * Masters that kubeadm has made.
 *
 * @deprecated use {@link io.clusterrecovery.site.ClusterReader#platforms}
 */
@Deprecated
public final class KubeadmCli extends BuiltInCli implements CliPlatform {
  /** Creates the platform. */
  public KubeadmCli() {
    super("kubeadm");
  }
}
