package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Compares a snapshot with a living cluster. The cluster changes all the time, so the count of its
 * keys is a note, which the fingerprint leaves out.
 */
final class RewindFit {
  /** So many names fit into gRPC's answer of 4 MiB, and are no burden for a working cluster. */
  private static final long MOST_LISTED = 20_000;

  private RewindFit() {}

  static void tell(
      RestoreSettings settings,
      SurvivorInventory survivor,
      InspectedSnapshot inspected,
      Instant now,
      Plan.Builder plan) {
    Snapshot snapshot = inspected.snapshot();
    plan.warn(
        "The cluster may be working. A rewind stops it, and loses every change after the snapshot%s."
            .formatted(
                snapshot
                    .contents()
                    .kubernetes()
                    .newest()
                    .map(at -> ", whose newest object is of " + at)
                    .orElse("")));
    SnapshotFit.tooOld(snapshot, now, settings.overrides().acceptedAge()).ifPresent(plan::refuse);
    ApiHosts.checkEncryption(settings, survivor, snapshot, plan);
    SnapshotFit.otherCluster(inspected, uid(settings, inspected))
        .ifPresentOrElse(
            plan::refuse,
            () -> {
              LossEntry loss = countLoss(settings, snapshot.contents());
              loss.addTo(plan.add(new GrowingLoss(loss.text())));
            });
  }

  /** A restore in between may have given old revisions anew, so the count is a lower bound. */
  private static LossEntry countLoss(RestoreSettings settings, SnapshotContents snapshot) {
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      EtcdClient.EndpointStatus status = client.status();
      if (!status.seesLeader() || status.revision() < snapshot.revision()) {
        return LossEntry.uncounted(
            "unknown: the survivor has no leader, or is behind the snapshot");
      }
      long keys = client.keysAt(status.revision());
      Collection<Long> listed = keys > MOST_LISTED ? List.of() : client.keysBelow("").values();
      long count = listed.stream().filter(at -> at > snapshot.revision()).count();
      String written = keys > MOST_LISTED ? "an uncounted part" : "at least " + count;
      return new LossEntry(
          "keys",
          Loss.Effect.UNKNOWN,
          count,
          false,
          "the values of %s of the cluster's %s keys; the snapshot has %s"
              .formatted(written, keys > MOST_LISTED ? keys : listed.size(), snapshot.keys()));
    } catch (EtcdCallException e) {
      return LossEntry.uncounted("unknown: " + FailureText.of(e));
    }
  }

  /** A database that etcd writes to can rarely be read, so etcd is asked first. */
  static Optional<String> uid(RestoreSettings settings, InspectedSnapshot inspected) {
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
