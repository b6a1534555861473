package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.snapshot.RecentChanges;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoLoss;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells in each plan what the survivor's own data has and the snapshot has not, and recommends that
 * data if it is newer. Not knowing is no reason to refuse: that data may be what is broken.
 */
final class RestoreLoss {

  private final RestoreSettings settings;
  private final SurvivorInventory survivor;
  private final InspectedSnapshot inspected;
  private final Snapshot snapshot;
  private final SurvivorData own;
  private final boolean ownDataAdvised;

  RestoreLoss(
      RestoreSettings settings,
      SurvivorInventory survivor,
      InspectedSnapshot inspected,
      SurvivorData own,
      boolean ownDataAdvised) {
    this.settings = settings;
    this.survivor = survivor;
    this.inspected = inspected;
    this.snapshot = inspected.snapshot();
    this.own = own;
    this.ownDataAdvised = ownDataAdvised;
  }

  static GrowingLoss unknown(String why) {
    return new GrowingLoss("unknown: " + why);
  }

  /** {@return the entries for a line that is shown with the loss, and names none} */
  static List<PlanEntry> remark(String words) {
    return List.of(new GrowingLoss(words), new NoLoss(words));
  }

  /** Says that nothing is lost on the survivor. {@link LossLine} drops that if others lose data. */
  static void tellNone(String words, Plan.Builder plan) {
    plan.fact(FactNames.LOSS, words).add(new NoLoss(words));
  }

  void tell(Plan.Builder plan) {
    if (SnapshotFit.otherCluster(inspected, own).isPresent()) {
      return;
    }
    if (own instanceof SurvivorData.Read read) {
      tell(read, plan);
    } else if (!settings.tuning().namingLoss()) {
      plan.add(
          unknown(
              "all changes after the snapshot. The survivor's own data could not be read: "
                  + ((SurvivorData.Unread) own).why()));
    }
    if (settings.tuning().namingLoss()) {
      new LossList(settings.survivor(), survivor, snapshot).tell(plan);
    }
  }

  private void tell(SurvivorData.Read read, Plan.Builder plan) {
    long since = snapshot.contents().revision();
    try {
      RecentChanges changes =
          HostDatabase.changesSince(settings.survivor(), read.directory(), since);
      boolean comparable = changes.follow(snapshot);
      OwnDataAge age =
          age(comparable ? Optional.of(own.revision() - since) : Optional.empty(), changes);
      // The trial is a whole plan. Advice that the person has declined needs no second one.
      age.tell(
          () -> ownDataAdvised || OwnDataTrial.succeeds(settings, survivor, read),
          danger -> settings.avoidableLoss(settings.memberName(), danger),
          plan);
      if (age.newer().orElse(true) && !settings.tuning().namingLoss()) {
        count(changes, comparable, plan);
      }
    } catch (IOException | RecoveryException e) {
      plan.add(unknown(FailureText.of(e)));
    }
  }

  private OwnDataAge age(Optional<Long> ahead, RecentChanges changes) {
    Optional<Instant> newest =
        Stream.of(own.newest(), changes.newest())
            .flatMap(Optional::stream)
            .max(Comparator.naturalOrder());
    return OwnDataAge.of(ahead, snapshot.contents().kubernetes().newest(), newest);
  }

  private void count(RecentChanges changes, boolean comparable, Plan.Builder plan) {
    if (comparable) {
      String prefix = own.identity().map(ClusterIdentity::prefix).orElse("");
      new LossSummary(changes.objects(prefix), changes.whole(), changes.tellsDeletions())
          .tell(plan);
    } else {
      plan.add(
          unknown(
              "the revisions of the snapshot and of the survivor do not match, as after an earlier restore. %s compares all objects."
                  .formatted(Setting.NAME_LOSS)));
    }
  }
}
