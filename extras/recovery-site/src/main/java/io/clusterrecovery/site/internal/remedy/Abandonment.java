package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.RollbackResult;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Abandons;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MovesData;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.internal.cluster.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a run up by what the hosts show, on any machine. It frees the run's locks. While the old
 * data is in place, it also starts what the run's restore has stopped. It moves no data of etcd,
 * unless it is asked to.
 *
 * @param further hosts that the description lacks, such as the run's new masters
 */
public record Abandonment(Cluster cluster, RunId abandoned, List<Master> further, Ending ending)
    implements RecoveryStep<Boolean> {
  /** The work beside the locks, with its advice and its method of {@link ClusterOperations}. */
  public enum Ending {
    ABANDON(Advice.Action.ABANDON, "abandoning"),
    ROLL_BACK(Advice.Action.ROLL_BACK, "rollingBack"),
    RELEASE(Advice.Action.RELEASE_CONTROLLERS, "releasingControllers");

    private final Advice.Action action;
    public final String method;

    Ending(Advice.Action action, String method) {
      this.action = action;
      this.method = method;
    }

    public static Optional<Ending> of(Advice advice) {
      return Stream.of(values()).filter(one -> one.action == advice.action()).findFirst();
    }
  }

  @Override
  public String operation() {
    return ending == Ending.ROLL_BACK ? "roll the run back" : "abandon the run";
  }

  /** The result tells whether a restore was taken back. */
  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Prepared<Boolean> work = prepareWork(run);
    return ending == Ending.ROLL_BACK ? work : Goal.NONE.statedBy(work);
  }

  private Prepared<Boolean> prepareWork(RunContext run) {
    Plan.Builder plan =
        Plan.of(operation(), abandoned.value()).add(new Abandons(abandoned.value()));
    RunTraces traces = RunTraces.find(cluster, abandoned, further);
    traces.tellSilent(plan);
    Locks locks = readLocks(traces, run, plan);
    List<Change> unlocks = locks.unlocks();
    Optional<LockEntry> otherRun = locks.ofOtherRun();
    Optional<Prepared<RollbackResult>> restore =
        ending == Ending.ROLL_BACK
            ? Optional.of(prepareRollback(traces, run))
            : otherRun.isPresent() ? Optional.empty() : findRestore(traces, run, plan);
    Optional<Prepared<Boolean>> release =
        ending == Ending.RELEASE && restore.isEmpty()
            ? Optional.of(prepareRelease(traces, run))
            : Optional.empty();
    if (restore.isEmpty() && release.isEmpty() && unlocks.isEmpty()) {
      plan.refuse(
          Code.NOTHING_TO_ROLL_BACK,
          "No master that answers has a lock of run %s.".formatted(abandoned),
          "'recover diagnose' names each run that has a lock.");
    } else if (restore.isEmpty() && !unlocks.isEmpty()) {
      plan.warn("The run's changes so far stay as they are, also its fences.");
      plan.remains("Run 'recover diagnose' to see what the abandoned run has left undone.");
    }
    if (otherRun.isPresent()
        && unlocks.isEmpty()
        && restore.filter(undo -> undo.plan().satisfied()).isPresent()) {
      // A resume that begins a new run keeps the old run's name on its machine.
      plan.refuse(
          Code.HOST_LOCKED,
          "Run %s has left nothing to roll back, but a master is %s."
              .formatted(abandoned, otherRun.get().words()),
          "End that run. 'recover diagnose' prints the commands.");
    }
    restore.ifPresent(undo -> plan.addAll(undo.plan()));
    if (ending == Ending.ROLL_BACK && traces.hasChangedCloud()) {
      plan.remains(
          "The run has also begun to change AWS. To undo that, repeat 'recover rollback' with --dns or --targets.");
    }
    release.ifPresent(held -> plan.addAll(held.plan()));
    if (release.filter(held -> !held.plan().changes().isEmpty()).isPresent()) {
      plan.remains(
          "Do the tasks that the restore has left, such as for volumes and revoked access. The report of run %s has them."
              .formatted(abandoned));
    }
    unlocks.forEach(plan::change);
    if (!unlocks.isEmpty()) {
      plan.warn("If the run still works, it stops before its next change.");
    }
    return new Prepared<>(
        plan.build(),
        acting -> {
          // This run has taken the locks, and removes them at its end, as every run does.
          Runnable unlock = () -> unlocks.forEach(one -> acting.change(one, () -> {}));
          boolean undone;
          try {
            undone = restore.map(undo -> undo.act().apply(acting)).isPresent();
            if (release.isPresent() && !release.get().act().apply(acting)) {
              acting.line("No controllers were held.");
            }
          } catch (RecoveryException e) {
            if (unlocks.isEmpty()
                || !acting.changed().isEmpty()
                || e.code() == Code.NOT_CONFIRMED) {
              throw e;
            }
            // The other run has ended all the same, so nobody must read that nothing was changed.
            unlock.run();
            throw acting.failure(e.code(), e.found(), e.next(), e);
          }
          unlock.run();
          return undone;
        });
  }

  /** The changes that free the run's locks, and the first lock of another run with a journal. */
  private record Locks(List<Change> unlocks, Optional<LockEntry> ofOtherRun) {}

  private Locks readLocks(RunTraces traces, RunContext run, Plan.Builder plan) {
    List<Change> unlocks = new ArrayList<>();
    Optional<LockEntry> otherRun = Optional.empty();
    for (Master master : traces.answering()) {
      RemoteHost host = cluster.connections().host(master);
      Optional<LockEntry> lock = LockEntry.readOn(host);
      boolean ofEarlierTry = lock.filter(entry -> isOfEarlierTry(entry, host, run)).isPresent();
      if (ofEarlierTry) {
        plan.add(new Abandons(lock.get().run()));
      }
      if (ofEarlierTry || (lock.isPresent() && lock.get().run().equals(abandoned.value()))) {
        run.lockAlso(host);
        unlocks.add(
            Change.of(
                    "abandon/unlock@" + host.name(),
                    "free the lock",
                    host.name(),
                    "locked by " + lock.get().owner(),
                    "free")
                .withoutUndo());
      } else if (otherRun.isEmpty()) {
        otherRun = lock.filter(entry -> entry.journal() != null);
      }
    }
    return new Locks(unlocks, otherRun);
  }

  /** An earlier try to end this run was killed. A takeover, in contrast, goes on with a new run. */
  private boolean isOfEarlierTry(LockEntry lock, RemoteHost host, RunContext run) {
    return !lock.run().equals(abandoned.value())
        && !lock.run().equals(run.runId().value())
        && lock.tookOverFrom() == null
        && LockEntry.readAbandonmentOn(host, abandoned.value())
            .filter(ender -> ender.run().equals(lock.run()))
            .isPresent();
  }

  private Prepared<RollbackResult> prepareRollback(RunTraces traces, RunContext run) {
    ClusterHost survivor = traces.requireSurvivor();
    if (traces.wasEmpty(survivor)) {
      throw Refusals.noEarlierState(survivor.name());
    }
    run.lockAlso(cluster.connect(survivor.name()));
    return traces.restorerOn(survivor).undoingRun(abandoned).prepare(run);
  }

  private Prepared<Boolean> prepareRelease(RunTraces traces, RunContext run) {
    RecoveryStep<Boolean> release = traces.restorerOn(traces.requireSurvivor()).releasing();
    release.hosts().forEach(run::lockAlso);
    return release.prepare(run);
  }

  /** {@return the rollback of the run's restore, if there is one that moves no data} */
  private Optional<Prepared<RollbackResult>> findRestore(
      RunTraces traces, RunContext run, Plan.Builder plan) {
    Optional<ClusterHost> survivor =
        traces.findSurvivor().filter(host -> !traces.isVerifiedOn(host));
    if (survivor.isEmpty() || traces.wasEmpty(survivor.get())) {
      return Optional.empty();
    }
    ClusterHost host = survivor.get();
    Prepared<RollbackResult> undo =
        InnerSteps.prepare(traces.restorerOn(host).undoingRun(abandoned), run);
    if (undo.plan().has(MovesData.class)) {
      plan.warn(
          "The run has replaced etcd's data on %s, and has not verified it. Only the run's rollback puts the old data back."
              .formatted(host.name()));
    } else if (undo.plan().refusals().isEmpty()) {
      run.lockAlso(cluster.connect(host.name()));
      return Optional.of(undo);
    } else {
      undo.plan().refusals().forEach(why -> plan.warn("Nothing is started again. " + why.found()));
    }
    return Optional.empty();
  }
}
