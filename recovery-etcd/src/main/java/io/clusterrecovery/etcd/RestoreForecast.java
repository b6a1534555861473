package io.clusterrecovery.etcd;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.chain.RestartTrial;
import java.util.List;
import java.util.stream.Stream;

/**
 * What would stop a restore on one host, if that were the only one left. It permits nothing.
 * Immutable.
 */
public final class RestoreForecast {
  private final List<Refusal> fromOwnData;
  private final List<Refusal> fromSnapshot;

  RestoreForecast(List<Refusal> fromOwnData, List<Refusal> fromSnapshot, List<Refusal> ofBoth) {
    this.fromOwnData = Stream.concat(fromOwnData.stream(), ofBoth.stream()).toList();
    this.fromSnapshot = Stream.concat(fromSnapshot.stream(), ofBoth.stream()).toList();
  }

  /**
   * {@return the obstacles to a restore from the host's own data, if the method {@linkplain
   * RestoreMethod#restoresOwnData has one}}
   */
  public List<Refusal> fromOwnData() {
    return fromOwnData;
  }

  /**
   * {@return the obstacles to a restore from the restorer's snapshot; without one, those that any
   * snapshot would meet}
   */
  public List<Refusal> fromSnapshot() {
    return fromSnapshot;
  }

  /**
   * {@return why a component that runs on a host would not start again} Each forecast includes
   * these. They need no connection to etcd.
   */
  public static List<Refusal> findRestartObstacles(RemoteHost host, RestoreMethod method) {
    return SupervisedEtcd.serviceOf(method)
        .map(service -> RestartTrial.findObstacles(host, service.unitName()))
        .orElse(List.of());
  }

  @Override
  public String toString() {
    return "RestoreForecast[own data: %s, snapshot: %s]".formatted(fromOwnData, fromSnapshot);
  }
}
