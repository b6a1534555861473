package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The supervisor of etcd on a host of the model. */
final class ModelService implements EtcdService {
  private static final String BIND_FAILED =
      "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\"listen tcp 0.0.0.0:2380: bind: address already in use\"}";

  @Override
  public Map<String, String> settings(RemoteHost host) {
    return ModelHost.of(host)
        .does(
            "read etcd's settings",
            at ->
                Map.of(
                    "name",
                    at.memberName(),
                    "initial-advertise-peer-urls",
                    at.peerUrl().toString(),
                    "advertise-client-urls",
                    at.clientUrl().toString()));
  }

  @Override
  public Optional<String> fencedBy(RemoteHost host) {
    return ModelHost.of(host)
        .does("who has fenced it", at -> at.fenced ? Optional.of(at.fencedBy) : Optional.empty());
  }

  @Override
  public ServiceState state(RemoteHost host) {
    ModelHost model = ModelHost.of(host);
    return model.does(
        "ask the supervisor",
        at ->
            new ServiceState(
                supervision(at),
                ModelClient.VERSION,
                0,
                log(at, model.world().now()),
                ServiceState.Controls.NONE,
                List.of()));
  }

  @Override
  public List<String> kubernetesCertificates(RemoteHost host) {
    return List.of();
  }

  private static Supervision supervision(Machine at) {
    if (at.fenced) {
      return Supervision.FENCED;
    }
    return at.enabled ? Supervision.STARTED : Supervision.STOPPED;
  }

  /** Damage leaves no line here, so that the SDK has to find it in the files. */
  private static EtcdLog log(Machine at, Instant now) {
    return at.crashes() && at.portTaken
        ? new EtcdLog(List.of(new LogLine(now, BIND_FAILED)))
        : EtcdLog.EMPTY;
  }
}
