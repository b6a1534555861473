package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.RemoteHost;

/** The host of a master, under that master's name. */
record MasterHost(RemoteHost host, String label) implements WrappedHost {

  @Override
  public String toString() {
    return host.toString();
  }
}
