package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The differences between the restore of a snapshot, that of the survivor's own data, and a rewind.
 * This class restores a cluster that has lost quorum; {@link Rewind} overrides what differs for one
 * that has it.
 */
sealed class RestoreMode {
  final RestoreSettings settings;
  final RunContext run;

  private RestoreMode(RestoreSettings settings, RunContext run) {
    this.settings = settings;
    this.run = run;
  }

  static RestoreMode of(RestoreSettings settings, RunContext run) {
    return settings.rewind() ? new Rewind(settings, run) : new RestoreMode(settings, run);
  }

  /**
   * {@return the content to restore} Refuses a source that cannot be used, or not by this method.
   */
  RestoreSource openSource(Plan.Builder plan) {
    if (settings.rewind() || settings.kind().databaseCopy()) {
      SurvivorFence.requireSupport(settings);
    }
    if (settings.snapshot().orElse(null) instanceof UnnamedSource.Finished finished) {
      return new RestoreSource.Finished(finished.sha256());
    }
    if (settings.snapshot().isPresent()) {
      return RestoreSource.FromSnapshot.open(settings.snapshot().get(), run, plan);
    }
    return settings.kind().databaseCopy()
        ? new RestoreSource.DatabaseCopy()
        : new RestoreSource.Survivor();
  }

  /**
   * {@return whether the plan proves that quorum is lost, and tells what the other members lose}
   */
  boolean provesQuorumLost() {
    return true;
  }

  /** {@return whether that record can show that this restore is done already} */
  boolean counts(RestoreRecord record) {
    return true;
  }

  /**
   * {@return the gate}
   *
   * @param ordinary the one that proves lost quorum
   * @param stopping the one that stops a living cluster first
   */
  PlannedGate chooseGate(Supplier<RestoreGate> ordinary, Supplier<RewindGate> stopping) {
    return ordinary.get();
  }

  /** Adds the survivor's fence, if the gate stops its etcd. */
  void fenceSurvivor(PlannedGate gate, Plan.Builder plan) {}

  /** {@return what ends the survivor's fence, if it gets one} */
  Consumer<RunContext> prepareLift(Plan.Builder plan) {
    return settings.kind().databaseCopy()
        ? SurvivorFence.prepareLift(settings, plan)
        : nothing -> {};
  }

  void tellOwnData(SurvivorData own, Plan.Builder plan) {
    own.tell(plan);
  }

  /** {@return notes on ways that lose less of a Kubernetes cluster} */
  List<PlanEntry> alternatives() {
    return List.of();
  }

  /** {@return whether the survivor's old data is given up} */
  boolean discardsOwnData(RestoreSource source) {
    return source instanceof RestoreSource.FromSnapshot;
  }

  /** {@return the cluster whose members the restored one is to keep out} */
  Optional<OldCluster> findOldCluster(RestoreObservation found) {
    return OldClusterRules.of(found).findOrRecall(found.source(), run);
  }

  /** {@return the platform's part of the restore} */
  Restoration prepare(
      SurvivorInventory survivor,
      RestoreObservation found,
      RestoreRevisions revisions,
      Gate gate,
      Supplier<RestoreGate> unfenced,
      Plan.Builder looked) {
    if (found.source() instanceof RestoreSource.FromSnapshot from) {
      return survivor.prepare(
          order(
              found.risks().protect(from.snapshot(), run, looked),
              revisions,
              gate,
              findOldCluster(found)),
          run,
          looked);
    }
    if (found.source() instanceof RestoreSource.DatabaseCopy) {
      Optional<OldCluster> old = findOldCluster(found);
      return DatabaseCopyRestoration.prepare(
          settings,
          survivor,
          found,
          (copy, through) -> order(copy, revisions, through, old),
          gate,
          unfenced.get(),
          run,
          looked);
    }
    OwnDataOrder order =
        new OwnDataOrder(
            settings.survivor(),
            settings.etcd(),
            settings.memberName(),
            settings.peerUrl(),
            found.seen().members().stream().anyMatch(m -> !m.member().votes()),
            new InformedGate(gate, Optional.empty(), revisions.raised()));
    return survivor.prepareOwnData(order, run, looked);
  }

  private Order order(
      Snapshot snapshot, RestoreRevisions revisions, Gate gate, Optional<OldCluster> old) {
    return new Order(
        settings.survivor(),
        snapshot,
        settings.memberName(),
        settings.peerUrl(),
        run.once("token", () -> "recovery-" + UUID.randomUUID()),
        revisions.bump(),
        new InformedGate(gate, old, revisions.raised()));
  }

  /** The restore of a snapshot on a cluster that has quorum. */
  private static final class Rewind extends RestoreMode {
    Rewind(RestoreSettings settings, RunContext run) {
      super(settings, run);
    }

    @Override
    boolean provesQuorumLost() {
      return false;
    }

    /**
     * A rewind stops each member itself. Only lost ones, and those that a restore has dropped, can
     * return.
     */
    @Override
    Optional<OldCluster> findOldCluster(RestoreObservation found) {
      return found.proof().hasDropped() || !settings.others().lost().isEmpty()
          ? super.findOldCluster(found)
          : Optional.empty();
    }

    /** A cluster can be rewound to one snapshot more than once. */
    @Override
    boolean counts(RestoreRecord record) {
      return record.run().equals(run.runId().value());
    }

    @Override
    PlannedGate chooseGate(Supplier<RestoreGate> ordinary, Supplier<RewindGate> stopping) {
      return stopping.get();
    }

    @Override
    void fenceSurvivor(PlannedGate gate, Plan.Builder plan) {
      SurvivorFence fence = SurvivorFence.prepare(settings, run, plan);
      Plan.Builder own = Plan.of("fence", settings.survivor().name());
      fence.changes().forEach(own::change);
      gate.addFence(fence::carryOut, own.build(), plan);
    }

    @Override
    Consumer<RunContext> prepareLift(Plan.Builder plan) {
      return SurvivorFence.prepareLift(settings, plan);
    }

    /** {@link RewindFit} tells of the living cluster instead. */
    @Override
    void tellOwnData(SurvivorData own, Plan.Builder plan) {}

    @Override
    List<PlanEntry> alternatives() {
      return ExtractAdvice.INSTEAD_OF_REWIND;
    }
  }
}
