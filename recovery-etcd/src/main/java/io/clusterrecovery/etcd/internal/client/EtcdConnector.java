package io.clusterrecovery.etcd.internal.client;

import java.net.URI;
import java.util.Optional;

/** A host that makes its own clients of etcd, because it has no network: that of the test kit. */
public interface EtcdConnector {
  EtcdClient connect(URI endpoint);

  /** {@return the way from the SDK's machine to this host's cluster, if there is one} */
  Optional<DirectWay> directWay();
}
