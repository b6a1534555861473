package io.clusterrecovery.site;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RollbackResult;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.FailedLook;
import io.clusterrecovery.internal.shared.HostLogin;
import io.clusterrecovery.internal.shared.InnerSteps;
import io.clusterrecovery.internal.shared.LockEntry;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.PlanNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a run up by what the hosts show, without its journal. It frees the run's locks. While the
 * old data is in place, it also starts what the run's restore has stopped. It moves no data of
 * etcd.
 *
 * @param further hosts that the description lacks, such as the run's new masters
 */
record Abandonment(ClusterDescription cluster, RunId abandoned, List<Master> further)
    implements RecoveryStep<Boolean> {
  /**
   * A file of a run on its survivor: "begun", or "restore.json" once etcd is verified
   * (docs/stored-data.md).
   */
  private static final String FILE = "/var/lib/cluster-recovery/%s/%s";

  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(10);

  @Override
  public String operation() {
    return "abandon the run";
  }

  /** The result tells whether a restore was taken back. */
  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    Plan.Builder plan =
        Plan.of(operation(), abandoned.value()).note(PlanNotes.ABANDONS.of(abandoned.value()));
    List<Master> answering = findAnswering(plan);
    List<Change> unlocks = new ArrayList<>();
    boolean otherRun = false;
    for (Master master : answering) {
      RemoteHost host = cluster.connections().host(master);
      Optional<LockEntry> lock = LockEntry.readOn(host);
      if (lock.filter(entry -> entry.run().equals(abandoned.value())).isPresent()) {
        run.lockAlso(host);
        unlocks.add(
            Change.of(
                    "abandon/unlock@" + host.name(),
                    "free the lock",
                    host.name(),
                    "locked by " + lock.get().owner(),
                    "free")
                .withoutUndo());
      } else {
        otherRun |= lock.filter(entry -> entry.journal() != null).isPresent();
      }
    }
    Optional<Prepared<RollbackResult>> restore =
        otherRun ? Optional.empty() : findRestore(answering, run, plan);
    if (restore.isEmpty() && unlocks.isEmpty()) {
      plan.refuse(
          Code.NOTHING_TO_ROLL_BACK,
          "No master that answers has a lock of run %s.".formatted(abandoned),
          "'recover diagnose' names each run that has a lock.");
    } else if (restore.isEmpty()) {
      plan.warn("The run's changes so far stay as they are, also its fences.");
      plan.remains("Run 'recover diagnose' to see what the abandoned run has left undone.");
    }
    restore.ifPresent(undo -> plan.addAll(undo.plan()));
    unlocks.forEach(plan::change);
    if (!unlocks.isEmpty()) {
      plan.warn("If the run still works, it stops before its next change.");
    }
    return new Prepared<>(
        plan.build(),
        acting -> {
          boolean undone = restore.map(undo -> undo.act().apply(acting)).isPresent();
          // This run has taken the locks, and removes them at its end, as every run does.
          unlocks.forEach(unlock -> acting.change(unlock, () -> {}));
          return undone;
        });
  }

  private List<Master> findAnswering(Plan.Builder plan) {
    List<Master> all = new ArrayList<>(SiteAssembly.masters(cluster.hosts()));
    further.stream()
        .filter(
            one ->
                cluster.hosts().stream()
                    .noneMatch(host -> MasterIdentity.isSameHost(host.master(), one)))
        .forEach(all::add);
    List<Optional<FailedLook>> logins =
        Concurrently.map(
            all,
            master ->
                HostLogin.attempt(cluster.connections().host(master), LOGIN_LIMIT, () -> false));
    List<Master> answering = new ArrayList<>();
    for (Master master : all) {
      logins
          .get(all.indexOf(master))
          .ifPresentOrElse(
              failure -> {
                plan.warn(
                    "%s is left out, because the SDK cannot log in there."
                        .formatted(master.name()));
                failure.tell(master.name(), plan);
              },
              () -> answering.add(master));
    }
    return answering;
  }

  /** {@return the rollback of the run's restore, if there is one that moves no data} */
  private Optional<Prepared<RollbackResult>> findRestore(
      List<Master> answering, RunContext run, Plan.Builder plan) {
    for (ClusterHost host : cluster.etcdHosts()) {
      if (!answering.contains(host.master())
          || !hasFile(host, "begun")
          || hasFile(host, "restore.json")) {
        continue;
      }
      Prepared<RollbackResult> undo =
          InnerSteps.prepare(
              ClusterOperations.of(cluster)
                  .survivor(host.name())
                  .restorer()
                  .fromOwnData()
                  .build()
                  .undoingRun(abandoned),
              run);
      if (PlanNotes.MOVES_DATA.isIn(undo.plan())) {
        plan.warn(
            "The run has replaced etcd's data on %s, and has not verified it. Only the run's rollback puts the old data back."
                .formatted(host.name()));
        plan.remains(
            "If the old cluster serves, keep that one, and let %s join it before its next reboot, which can start the restored data. That data lacks the later writes, whatever its revision."
                .formatted(host.name()));
      } else if (undo.plan().refusals().isEmpty()) {
        run.lockAlso(cluster.connect(host.name()));
        return Optional.of(undo);
      } else {
        undo.plan()
            .refusals()
            .forEach(why -> plan.warn("Nothing is started again. " + why.found()));
      }
    }
    return Optional.empty();
  }

  private boolean hasFile(ClusterHost host, String name) {
    return cluster.connect(host.name()).read(FILE.formatted(abandoned, name)).isPresent();
  }
}
