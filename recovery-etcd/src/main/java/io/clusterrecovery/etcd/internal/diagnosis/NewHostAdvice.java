package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import java.util.List;

/** Completes a diagnosis for hosts that have a new address, or were installed anew. */
public final class NewHostAdvice {
  private NewHostAdvice() {}

  public static EtcdDiagnosis addTo(
      EtcdDiagnosis decided,
      ClusterObservation seen,
      List<HostToObserve> hosts,
      EtcdService service,
      Remarks remarks) {
    PlainSnapshots snapshots = new PlainSnapshots(seen);
    MovedHosts moved = MovedHosts.read(seen, hosts, service);
    EtcdDiagnosis found =
        moved.addTo(moved.movable() ? snapshots.offerOnReinstalled(decided) : decided);
    snapshots.describe(found).ifPresent(remarks.notes());
    return found;
  }
}
