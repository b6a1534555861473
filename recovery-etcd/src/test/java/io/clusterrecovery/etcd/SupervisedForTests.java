package io.clusterrecovery.etcd;

import io.clusterrecovery.etcd.internal.health.EtcdService;

/** Lets a platform of a test in another package be one that the SDK knows the supervisor of. */
public abstract class SupervisedForTests extends SupervisedEtcd {
  protected abstract EtcdService supervisor();

  @Override
  final EtcdService service() {
    return supervisor();
  }
}
