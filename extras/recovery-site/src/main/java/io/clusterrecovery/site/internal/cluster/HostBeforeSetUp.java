package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.site.FirstMaster;
import java.util.Optional;

/** A host that is not set up yet, whose credentials are read from its {@link FirstMaster}. */
record HostBeforeSetUp(RemoteHost host, FirstMaster first) implements WrappedHost {
  @Override
  public Optional<byte[]> read(String path) {
    return first.credentials(path).map(Secret::reveal).or(() -> host.read(path));
  }

  @Override
  public String toString() {
    return host.toString();
  }
}
