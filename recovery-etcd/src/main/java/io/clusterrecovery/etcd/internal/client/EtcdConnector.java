package io.clusterrecovery.etcd.internal.client;

import java.net.URI;

/** A host that makes its own clients of etcd, because it has no network: that of the test kit. */
public interface EtcdConnector {
  EtcdClient connect(URI endpoint);
}
