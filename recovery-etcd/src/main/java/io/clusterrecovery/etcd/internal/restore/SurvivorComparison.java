package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.Expiry;
import io.clusterrecovery.internal.shared.plan.Replanning;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares a snapshot with the survivor: whether it fits, and what would be lost. The look can
 * begin while other members are asked.
 */
final class SurvivorComparison {
  private final Supplier<Plan> look;
  private @Nullable CompletableFuture<Plan> begun;

  private SurvivorComparison(Supplier<Plan> look) {
    this.look = look;
  }

  static SurvivorComparison of(
      RestoreSettings settings,
      SurvivorInventory survivor,
      RestoreSource source,
      CompletableFuture<SurvivorData> own,
      Instant now) {
    Plan.Builder found = Plan.of("compare with the survivor", settings.survivor().name());
    boolean advised =
        Replanning.wasAdvised(Setting.OWN_DATA)
            || (Replanning.isTentative() && settings.method().restoresOwnData());
    Fact expiry = Expiry.at(now);
    return new SurvivorComparison(() -> {
      if (source instanceof RestoreSource.FromSnapshot from && settings.rewind()) {
        found.fact(expiry.name(), expiry.value());
        RewindFit.tell(settings, survivor, from.inspected(), now, found);
      } else if (source instanceof RestoreSource.FromSnapshot from) {
        SurvivorData data = Concurrently.join(own);
        RestoreLoss loss = new RestoreLoss(settings, survivor, from.inspected(), data, advised);
        compare(settings, survivor, from.inspected(), data, loss::tell, now, found);
      }
      return found.build();
    });
  }

  /** {@return a comparison that does not count the loss} That reads much of a database in use. */
  static SurvivorComparison withoutLoss(
      RestoreSettings settings,
      SurvivorInventory survivor,
      RestoreSource source,
      SurvivorData own,
      Instant now) {
    Plan.Builder found = Plan.of("compare with the survivor", settings.survivor().name());
    return new SurvivorComparison(() -> {
      if (source instanceof RestoreSource.FromSnapshot from
          && !StandInSnapshot.is(from.snapshot())) {
        compare(settings, survivor, from.inspected(), own, loss -> {}, now, found);
      }
      return found.build();
    });
  }

  private static void compare(
      RestoreSettings settings,
      SurvivorInventory survivor,
      InspectedSnapshot inspected,
      SurvivorData own,
      Consumer<Plan.Builder> loss,
      Instant now,
      Plan.Builder found) {
    Snapshot snapshot = inspected.snapshot();
    SnapshotFit.otherCluster(inspected, own)
        .filter(other -> SnapshotFit.foundedAnew(inspected, own, settings.peerUrl()).isEmpty())
        .ifPresent(found::refuse);
    SnapshotFit.tooOld(snapshot, now, settings.overrides().acceptedAge()).ifPresent(found::refuse);
    loss.accept(found);
    ApiHosts.checkEncryption(settings, survivor, snapshot, found);
  }

  void begin() {
    begun = Concurrently.start(look);
  }

  /** {@return facts, notes and refusals for the plan} */
  Plan found() {
    CompletableFuture<Plan> earlier = begun;
    return earlier == null ? look.get() : Concurrently.join(earlier);
  }
}
