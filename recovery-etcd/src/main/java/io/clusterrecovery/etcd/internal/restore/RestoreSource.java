package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.serving.ServingRules;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotFacts;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotInspection;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ProvenOrigin;
import java.util.List;
import java.util.Optional;

/** Where the content of the restored cluster is from. */
sealed interface RestoreSource {

  /** The source's identity in records of a restore. */
  String id();

  /** The members it names: those of an earlier time, who may run still. */
  default List<EtcdMember> members() {
    return List.of();
  }

  /** Whether it tells who of them votes. */
  default boolean tellsVoters() {
    return false;
  }

  /** The size, in bytes; 0 if that is not known. */
  default long size() {
    return 0;
  }

  void describe(Plan.Builder plan);

  /**
   * The rules that decide whether an etcd serves with it.
   *
   * @param own the survivor's own data
   */
  default Optional<ServingRules> serving(SurvivorData own) {
    return own instanceof SurvivorData.Read read
        ? Optional.of(new ServingRules("The survivor's own data", read.data().serving()))
        : Optional.empty();
  }

  /**
   * A snapshot that was inspected.
   *
   * @param signed whether a signature proves that it is of the site's cluster
   */
  record FromSnapshot(InspectedSnapshot inspected, boolean signed) implements RestoreSource {
    FromSnapshot(InspectedSnapshot inspected) {
      this(inspected, false);
    }

    /** Opens and inspects a snapshot, which is released at the step's end. */
    static FromSnapshot open(SnapshotSource source, RunContext run, Plan.Builder plan) {
      InspectedSnapshot inspected = SnapshotInspection.of(source.open(run, plan), hashed -> {});
      run.atEnd(inspected.snapshot()::release);
      return new FromSnapshot(inspected, plan.build().has(ProvenOrigin.class));
    }

    Snapshot snapshot() {
      return inspected.snapshot();
    }

    @Override
    public String id() {
      return snapshot().sha256();
    }

    @Override
    public List<EtcdMember> members() {
      return snapshot().members();
    }

    @Override
    public boolean tellsVoters() {
      return inspected.votersKnown();
    }

    @Override
    public long size() {
      return snapshot().size();
    }

    @Override
    public void describe(Plan.Builder plan) {
      SnapshotFacts.tell(inspected, plan);
    }

    @Override
    public Optional<ServingRules> serving(SurvivorData own) {
      return Optional.of(new ServingRules("The snapshot", inspected.serving()));
    }
  }

  /** The snapshot that a finished restore has on record, without its file. */
  record Finished(String id) implements RestoreSource {
    @Override
    public void describe(Plan.Builder plan) {
      plan.fact("content", "the snapshot that was restored");
    }
  }

  /** A copy of the survivor's database, without its log. */
  record DatabaseCopy() implements RestoreSource {
    @Override
    public String id() {
      return "a copy of the survivor's database";
    }

    @Override
    public void describe(Plan.Builder plan) {
      plan.fact("content", id());
    }
  }

  record Survivor() implements RestoreSource {
    @Override
    public String id() {
      return "the survivor's own data";
    }

    @Override
    public void describe(Plan.Builder plan) {
      plan.fact("content", id());
    }
  }
}
