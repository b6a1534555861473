package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.Recovered;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.shared.EtcdDiagnoser;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.EndpointCheck;
import io.clusterrecovery.k8s.Readiness;
import io.clusterrecovery.site.WaitLimit;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Builds the steps that wait for a site's API, nodes and endpoint. */
public record SiteWaits(Site site, SiteSettings settings) {
  RecoveryStep<?> api(Instant restoredAt) {
    return EtcdDiagnoser.watching(
        controlPlane().controllersAfter(restoredAt).build(),
        settings.apiHosts().stream().map(site::host).toList(),
        Link.Part.API_SERVER,
        Link.Part.CONTROLLER_MANAGER);
  }

  /** {@return the wait without the controllers, which may be held} */
  public RecoveryStep<Readiness> apiAlone() {
    return EtcdDiagnoser.watching(
        controlPlane().build(),
        settings.apiHosts().stream().map(site::host).toList(),
        Link.Part.API_SERVER);
  }

  public ControlPlane.Builder controlPlane() {
    return settings
        .limits()
        .set(WaitLimit.NODES, ControlPlane.on(settings.kubernetes()), ControlPlane.Builder::limit);
  }

  /**
   * {@return the check of the endpoint}
   *
   * @param fresh the new masters; one of them may have the address of a lost one
   * @param joined those of them that the endpoint is tried from
   */
  EndpointCheck endpoint(List<Master> fresh, List<Master> joined) {
    List<Master> lost =
        settings.lost().stream()
            .filter(old -> fresh.stream().noneMatch(now -> MasterIdentity.isSameHost(now, old)))
            .filter(old -> !MasterIdentity.isSameHost(old, settings.survivor()))
            .toList();
    // Nobody may have a login on masters that the Machine API has made.
    List<RemoteHost> hosts =
        Stream.concat(
                Stream.of(settings.apiHosts().get(0)),
                joined.stream().filter(master -> layout().stacked() && site.isReached(master)))
            .map(site::host)
            .toList();
    return EndpointCheck.on(settings.kubernetes(), settings.apiHosts().get(0), hosts, lost);
  }

  /**
   * The survivor's kubelet cannot report through a dead endpoint. The last step fails for that with
   * the right advice, after the backup; the resumed run then waits for the node.
   */
  RecoveryStep<?> nodes(Recovered<RestoreResult> found) {
    return found.masters().isEmpty() && endpoint(List.of(), List.of()).isDead()
        ? new SkippedStep(RecoveryPart.NODES.title(), "the cluster's endpoint is a lost master")
        : nodes(found.masters(), SiteRecovery.at(found));
  }

  private RecoveryStep<?> nodes(List<Master> masters, Instant restoredAt) {
    List<Master> all =
        Stream.of(
                List.of(settings.survivor()),
                site.deadHosts().leaveOutOf(layout().rejoining()),
                masters)
            .flatMap(List::stream)
            .toList();
    // The SDK may have no login on the masters that an operator adds.
    List<Master> watched = settings.platform().rejoining().isPresent() ? all : all.subList(0, 1);
    return EtcdDiagnoser.watching(
        controlPlane()
            .nodes(all.stream().map(Master::name).toList())
            .heartbeatAfter(restoredAt)
            .build(),
        watched.stream().map(site::host).toList(),
        Link.Part.NODE);
  }

  private SiteLayout layout() {
    return settings.layout();
  }
}
