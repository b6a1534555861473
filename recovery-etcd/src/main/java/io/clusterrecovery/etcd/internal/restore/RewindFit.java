package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.survivor.SurvivorData;
import java.time.Instant;
import java.util.Optional;

/**
 * Compares a snapshot with a living cluster. The cluster changes all the time, so the plan has no
 * fact that counts its objects.
 */
final class RewindFit {
  private RewindFit() {}

  static void tell(
      RestoreSettings settings, InspectedSnapshot inspected, Instant now, Plan.Builder plan) {
    Snapshot snapshot = inspected.snapshot();
    plan.warn(
        "The cluster may be working. A rewind stops it, and loses every change after the snapshot%s."
            .formatted(
                snapshot.contents().kubernetes().newest().map(at -> " of " + at).orElse("")));
    SnapshotFit.tooOld(snapshot, now, settings.acceptedAge()).ifPresent(plan::refuse);
    ApiHosts.checkEncryption(settings, snapshot, plan);
    SnapshotFit.otherCluster(inspected, uid(settings, inspected)).ifPresent(plan::refuse);
  }

  /** A database that etcd writes to can rarely be read, so etcd is asked first. */
  private static Optional<String> uid(RestoreSettings settings, InspectedSnapshot inspected) {
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return LiveIdentity.of(client, inspected.clusters()).map(ClusterIdentity::uid);
    } catch (EtcdCallException silent) {
      return SurvivorData.of(settings.survivor(), settings.method())
          .identity()
          .map(ClusterIdentity::uid);
    }
  }
}
