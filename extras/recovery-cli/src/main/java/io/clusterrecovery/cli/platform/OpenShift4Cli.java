package io.clusterrecovery.cli.platform;

/**
 * Masters of OpenShift 4.12 and later.
 *
 * @deprecated use {@link io.clusterrecovery.site.ClusterReader#platforms}
 */
@Deprecated
public final class OpenShift4Cli extends BuiltInCli implements CliPlatform {
  /** Creates the platform. */
  public OpenShift4Cli() {
    super("openshift4");
  }
}
