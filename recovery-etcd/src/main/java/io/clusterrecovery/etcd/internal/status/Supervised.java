package io.clusterrecovery.etcd.internal.status;

/** A platform of another module of the SDK that tells what starts its etcd. */
public interface Supervised {
  EtcdService service();
}
