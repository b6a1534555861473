package io.clusterrecovery.etcd;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.components.RestartTrial;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.status.EtcdServices;
import java.util.List;
import java.util.stream.Stream;

/**
 * The obstacles to a restore on one host, if that were the only one left. It permits nothing.
 * Immutable.
 */
public final class RestoreForecast {
  private final List<Refusal> fromOwnData;
  private final List<Refusal> fromSnapshot;

  private final StartTrial start;

  RestoreForecast(List<Refusal> fromOwnData, List<Refusal> fromSnapshot, RestartTrial restart) {
    this.fromOwnData =
        Stream.concat(fromOwnData.stream(), restart.obstacles().stream()).distinct().toList();
    this.fromSnapshot =
        Stream.concat(fromSnapshot.stream(), restart.obstacles().stream()).distinct().toList();
    this.start = restart.etcd();
  }

  /**
   * {@return those of the obstacles that stop any start of etcd on the host, also as a new member}
   */
  public List<Refusal> ofAnyStart() {
    return start.obstacles();
  }

  /**
   * {@return what has changed since the host's etcd started, if only another start can judge it}
   */
  public List<Refusal> unproven() {
    return start.unproven();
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
    return tryRestart(host, method).obstacles();
  }

  static RestartTrial tryRestart(RemoteHost host, RestoreMethod method) {
    return EtcdServices.of(method)
        .map(service -> RestartTrial.of(host, service.unitName()))
        .orElse(RestartTrial.NONE);
  }

  @Override
  public String toString() {
    return "RestoreForecast[own data: %s, snapshot: %s]".formatted(fromOwnData, fromSnapshot);
  }
}
