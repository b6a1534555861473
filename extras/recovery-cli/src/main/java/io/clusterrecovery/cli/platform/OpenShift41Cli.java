package io.clusterrecovery.cli.platform;

/**
 * Masters of OpenShift 4.1.
 *
 * @deprecated use {@link io.clusterrecovery.site.ClusterReader#platforms}
 */
@Deprecated
public final class OpenShift41Cli extends BuiltInCli implements CliPlatform {
  /** Creates the platform. */
  public OpenShift41Cli() {
    super("openshift41");
  }
}
