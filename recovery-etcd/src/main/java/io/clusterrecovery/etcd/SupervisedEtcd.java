package io.clusterrecovery.etcd;

import io.clusterrecovery.etcd.internal.history.HistoryObserver;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.EtcdServices;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import java.util.Optional;

/** A platform on which the SDK knows what starts etcd: the base of its diagnosis and remedies. */
abstract class SupervisedEtcd {
  static {
    EtcdServices.accessBy(method ->
        method instanceof SupervisedEtcd known ? Optional.of(known.service()) : Optional.empty());
  }

  abstract EtcdService service();

  /** {@return the method as it plans from one inventory; empty if its own scripts read the host} */
  Optional<InventoryMethod> byInventory() {
    return Optional.empty();
  }

  static Optional<InventoryMethod> inventoryMethodOf(RestoreMethod method) {
    return method instanceof SupervisedEtcd known ? known.byInventory() : Optional.empty();
  }

  static HistoryObserver historiesOf(RestoreMethod method) {
    return new HistoryObserver(statusOf(method));
  }

  static StatusObserver statusOf(RestoreMethod method) {
    return new StatusObserver(method, EtcdServices.of(method));
  }
}
