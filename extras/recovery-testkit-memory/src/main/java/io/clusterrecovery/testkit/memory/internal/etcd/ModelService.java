package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.health.EtcdLog;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import java.util.List;
import java.util.Map;

/** The supervisor of etcd on a host of the model. */
final class ModelService implements EtcdService {
  @Override
  public Map<String, String> settings(RemoteHost host) {
    return Map.of();
  }

  @Override
  public ServiceState state(RemoteHost host) {
    return ((ModelHost) host).does("is it fenced", at -> at.fenced)
        ? new ServiceState(
            ServiceState.Supervision.FENCED,
            "",
            0,
            EtcdLog.EMPTY,
            ServiceState.Controls.NONE,
            List.of())
        : ServiceState.UNKNOWN;
  }
}
