package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.RemoteHost;

/** A host whose name in plans and journals is not the one that SSH connects to. */
record RenamedHost(RemoteHost host, String name) implements WrappedHost {
  @Override
  public String toString() {
    return host.toString();
  }
}
