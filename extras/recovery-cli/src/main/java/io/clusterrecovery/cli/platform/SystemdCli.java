package io.clusterrecovery.cli.platform;

/**
 * Masters whose etcd is a unit of systemd.
 *
 * @deprecated use {@link io.clusterrecovery.site.ClusterReader#platforms}
 */
@Deprecated
public final class SystemdCli extends BuiltInCli implements CliPlatform {
  /** Creates the platform. */
  public SystemdCli() {
    super("systemd");
  }
}
