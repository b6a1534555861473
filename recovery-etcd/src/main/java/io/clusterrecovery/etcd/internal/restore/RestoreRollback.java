package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.RollbackResult;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.platform.RestoredRevision;
import io.clusterrecovery.etcd.internal.restore.RestoreMarker.Undoing;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MovesData;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Puts back what a restore has moved, unless somebody would lose by it.
 *
 * <p>A member stays fenced if another run has fenced or superseded it, if it has no data, or if it
 * is of another cluster than the survivor's old one. A host that was declared lost gets a task only
 * if an SSH server answers there. A later restore on the same host has to be rolled back first. On
 * OpenShift, the host goes on copying etcd's data if the SDK is killed, and a rollback is refused
 * until that ends.
 *
 * <p>It first compares the data on all hosts that answer, and the member list of each old member
 * that serves without a login. If another master's etcd starts after that, it stops before its own
 * start. If the survivor has lost the restored data, it tries the peer ports of the run's new
 * masters, which the journal's copy names. It refuses if one answers, without that copy, and on
 * OpenShift.
 *
 * <p>The writes of clients show in the restored etcd, or in its database. If that read fails, the
 * rollback is refused, unless the database is damaged or absent. One that has already begun
 * continues, with a warning.
 */
public final class RestoreRollback implements RecoveryStep<RollbackResult> {
  private final RestoreSettings settings;
  private final Optional<RunId> wanted;

  public RestoreRollback(RestoreSettings settings, Optional<RunId> wanted) {
    this.settings = settings;
    this.wanted = wanted;
  }

  @Override
  public String operation() {
    return "roll back the restore of quorum";
  }

  @Override
  public List<RemoteHost> hosts() {
    return settings.hosts();
  }

  @Override
  public Prepared<RollbackResult> prepare(RunContext run) {
    return Goal.ROLLED_BACK.statedBy(prepareWork(run));
  }

  private Prepared<RollbackResult> prepareWork(RunContext run) {
    RemoteHost host = settings.survivor();
    Plan.Builder plan = Plan.of(operation(), settings.memberName() + " on " + host.name());
    if (settings.kind().emptyHost()) {
      throw Refusals.noEarlierState(labelOf(host));
    }
    Optional<RestoreMarker> trace = trace();
    if (trace.isEmpty()) {
      plan.refuse(nothingThere());
      return new Prepared<>(
          plan.build(),
          acting -> {
            throw new RefusedException(List.of(nothingThere()));
          });
    }
    RunId undone = trace.get().run();
    if (host.read(RunFolder.emptyHostMarker(undone)).isPresent()) {
      throw Refusals.noEarlierState(labelOf(host));
    }
    plan.fact("restore", "run " + undone + ", started at " + trace.get().begunAt());
    return trace.get().undoing() == Undoing.DONE
        ? repeat(undone, run, plan)
        : rollback(trace.get(), run, plan);
  }

  /** The first rollback may have left hosts out. */
  private Prepared<RollbackResult> repeat(RunId undone, RunContext run, Plan.Builder plan) {
    RollbackProof proof =
        RollbackProof.of(
            settings, new RollbackObserver(settings, undone, plan).oldData(false), List.of());
    Consumer<RunContext> unfence =
        settings.service().isPresent()
            ? FenceUndo.prepare(proof, undone, false, run, plan)
            : nothing -> {};
    return new Prepared<>(
        plan.build(),
        acting -> {
          proof.guard(unfence, acting);
          return new RollbackResult(undone, acting.changed(), acting.remaining());
        });
  }

  private Prepared<RollbackResult> rollback(
      RestoreMarker trace, RunContext run, Plan.Builder plan) {
    RunId undone = trace.run();
    Undo undo = settings.method().prepareUndo(settings.survivor(), undone, run, plan);
    List<Change> first = plan.build().changes().stream().limit(1).toList();
    boolean moved = undo.stage() != Undo.Stage.NOT_MOVED;
    RollbackObserver look = new RollbackObserver(settings, undone, plan);
    List<Master> joined =
        moved && hasLostVerifiedData(trace, undo) ? look.findNewMasters() : List.of();
    RollbackProof proof = RollbackProof.of(settings, look.oldData(moved), joined);
    Consumer<RunContext> unfence = FenceUndo.prepare(proof, undone, moved, run, plan);
    if (moved) {
      plan.add(new MovesData());
      laterRestore(trace, run).ifPresent(plan::refuse);
      joined.forEach(master -> look.tellOfNewMaster(master, proof.runsOn(master)));
    }
    if (undo.stage() == Undo.Stage.RESTORED) {
      plan.warn("The rollback takes revisions back, so watchers may keep objects that are gone.");
      plan.remains(RestoreRevisions.restartWatchers(mayBeKubernetes()));
    }
    refusals(trace, undo, plan::warn).forEach(plan::refuse);
    return new Prepared<>(
        plan.build(),
        acting -> {
          acting.confirm(first);
          requireSameStage(undone, undo, acting);
          requireNothingLost(trace, undo);
          RestoreMarker.undoing(settings.survivor(), undone);
          proof.guard(undo.act().andThen(unfence), acting);
          RestoreExecution.removeUpload(settings.survivor(), undone);
          RestoreMarker.undone(settings.survivor(), undone);
          SnapshotProtection.settle(settings, undone, acting);
          return new RollbackResult(undone, acting.changed(), acting.remaining());
        });
  }

  /** A wiped survivor may also have founded another cluster since. */
  private boolean hasLostVerifiedData(RestoreMarker trace, Undo undo) {
    RemoteHost host = settings.survivor();
    return trace.undoing() == Undoing.NOT
        && verified(trace.run())
            .filter(record ->
                undo.stage() == Undo.Stage.MOVED_ASIDE
                    || settings
                        .method()
                        .dataDirectory(host)
                        .filter(path ->
                            HostData.on(host, path) instanceof HostData.Of data
                                && !new PastRestore(record, PastRestore.readIds(host, trace.run()))
                                    .mayHaveMade(data.owner()))
                        .isPresent())
            .isPresent();
  }

  /** {@return the refusal to move aside the data of a later restore on the same host} */
  private Optional<Refusal> laterRestore(RestoreMarker trace, RunContext run) {
    RemoteHost host = settings.survivor();
    return RestoreMarker.on(host).stream()
        .dropWhile(marker -> !marker.run().equals(trace.run()))
        .skip(1)
        .filter(later -> later.undoing() != Undoing.DONE)
        .filter(later ->
            settings
                    .method()
                    .prepareUndo(host, later.run(), run, Plan.of(operation(), host.name()))
                    .stage()
                != Undo.Stage.NOT_MOVED)
        .reduce((older, newer) -> newer)
        .map(later ->
            new Refusal(
                Code.ROLLBACK_WOULD_LOSE,
                "The later run %s has replaced etcd's data on %s again."
                    .formatted(later.run(), labelOf(host)),
                "Keep that data, or roll that run back first."));
  }

  /** The other run may have gone on until this one took its locks. */
  private void requireSameStage(RunId undone, Undo planned, RunContext run) {
    RemoteHost host = settings.survivor();
    Undo now =
        ReadOnlyWork.run(() ->
            settings.method().prepareUndo(host, undone, run, Plan.of(operation(), host.name())));
    if (now.stage() != planned.stage()) {
      throw refused(
          Code.PLAN_DRIFTED,
          "Run %s has moved etcd's data on %s since this plan was made."
              .formatted(undone, labelOf(host)),
          "Make a new plan and read it.");
    }
  }

  private boolean mayBeKubernetes() {
    SurvivorData restored = SurvivorData.of(settings.survivor(), settings.method());
    return !(restored instanceof SurvivorData.Read) || restored.identity().isPresent();
  }

  /** Asked once more right before the first change: somebody may just have joined. */
  private void requireNothingLost(RestoreMarker trace, Undo undo) {
    List<Refusal> refusals = refusals(trace, undo, shownInThePlan -> {});
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
  }

  private List<Refusal> refusals(RestoreMarker trace, Undo undo, Consumer<String> warn) {
    if (undo.stage() != Undo.Stage.RESTORED) {
      return List.of();
    }
    Optional<Long> verified = verified(trace.run()).map(RestoreRecord::revision);
    Optional<Long> baseline =
        RestoredRevision.read(settings.survivor(), trace.run()).or(() -> verified);
    boolean mustAnswer = verified.isPresent();
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      List<EtcdMember> members = client.members();
      mustAnswer |= baseline.isPresent();
      if (baseline.isEmpty()) {
        warn.accept(
            "The restore was not verified, so the SDK cannot check whether clients have written since. The rollback moves any such writes aside.");
      }
      Set<String> written = baseline.isPresent() ? client.writtenSince(baseline.get()) : Set.of();
      Set<String> kubernetes = new HashSet<>(RollbackRules.prefixesOf(written));
      kubernetes.removeIf(prefix -> client.value(RollbackRules.markOfKubernetes(prefix)).isEmpty());
      return RollbackRules.refusals(new RollbackRules.Seen(members, written, kubernetes));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
        return refusalsOnDisk(baseline, e);
      }
      if (trace.undoing() == Undoing.BEGUN) {
        // The rollback itself may have stopped etcd, and a refusal would leave it stopped.
        refusalsOnDisk(baseline, e)
            .forEach(late ->
                warn.accept(
                    late.found() + " The rollback has begun, so it moves that data aside."));
        return List.of();
      }
      return mustAnswer ? List.of(untold(e)) : refusalsOnDisk(baseline, e);
    }
  }

  /**
   * Asks the database what etcd does not tell: one that was never verified may have served all the
   * same. If etcd is down and its database is lost, the rollback is the only way on.
   */
  private List<Refusal> refusalsOnDisk(Optional<Long> baseline, EtcdCallException failure) {
    RemoteHost host = settings.survivor();
    boolean runs = failure.kind() == EtcdCallException.Kind.ACCESS_DENIED;
    if (!runs && baseline.isEmpty()) {
      return List.of();
    }
    Optional<String> known = settings.method().dataDirectory(host);
    try {
      String directory = known.orElseThrow(() -> new IOException("the data directory is unknown"));
      HostDatabase database = HostDatabase.read(host, directory);
      Set<String> kubernetes =
          database.identity().map(cluster -> Set.of(cluster.prefix())).orElse(Set.of());
      // Data that etcd has not started on may still list the old members.
      return RollbackRules.refusals(
          new RollbackRules.Seen(
              runs ? database.current() : List.of(),
              baseline.isPresent()
                  ? HostDatabase.writtenSince(
                      host,
                      directory,
                      baseline.get(),
                      key -> !RollbackRules.isPassing(key, kubernetes))
                  : Set.of(),
              kubernetes));
    } catch (IOException e) {
      if (runs) {
        throw refused(
            Code.ETCD_ACCESS_DENIED,
            "The restored etcd does not accept this client (%s), and its database cannot be read: %s."
                .formatted(FailureText.of(failure), FailureText.of(e)),
            "Stop etcd on the survivor, then roll back again.",
            e);
      }
      return known.isEmpty() || HostDatabase.isLost(host, known.get(), e)
          ? List.of()
          : List.of(unread(e));
    }
  }

  private static Refusal unread(IOException e) {
    return new Refusal(
        Code.FILE_UNREADABLE,
        "The restored etcd does not answer, and its database could not be read, so the SDK cannot check whether clients have written: %s."
            .formatted(FailureText.of(e)),
        "Correct the cause, or start etcd on the survivor. Then roll back again.");
  }

  private Optional<RestoreRecord> verified(RunId run) {
    return RestoreRecord.readAll(settings.survivor()).stream()
        .filter(r -> r.run().equals(run.value()))
        .findFirst();
  }

  /**
   * One that was never verified may never have come up, and then nobody has relied on it; one that
   * serves must also tell what was written.
   */
  private static Refusal untold(EtcdCallException e) {
    if (e.kind() == EtcdCallException.Kind.REFUSED) {
      return new Refusal(
          Code.ROLLBACK_WOULD_LOSE,
          "The restored etcd can no longer list what clients have written since the restore, for example because of a compaction: %s."
              .formatted(FailureText.of(e)),
          "Keep the restored cluster. The old data stays on the host.");
    }
    return new Refusal(
        Code.ETCD_UNREACHABLE,
        "The restored etcd does not answer, so the SDK cannot check whether members have joined or clients have written: "
            + FailureText.of(e)
            + ".",
        "Start etcd on the survivor, then roll back again. Its log on the host may show why it does not answer.");
  }

  private Optional<RestoreMarker> trace() {
    List<RestoreMarker> all = RestoreMarker.on(settings.survivor());
    return wanted.isPresent()
        ? all.stream().filter(t -> t.run().equals(wanted.get())).findFirst()
        : all.stream().filter(t -> t.undoing() != Undoing.DONE).reduce((older, newer) -> newer);
  }

  private Refusal nothingThere() {
    return new Refusal(
        Code.NOTHING_TO_ROLL_BACK,
        "%s has no record of %s."
            .formatted(
                labelOf(settings.survivor()),
                wanted.map(run -> "a restore by run " + run).orElse("a restore")),
        "Check that this is the host on which etcd was restored.");
  }

  @Override
  public String toString() {
    return "RestoreRollback[%s of %s on %s]"
        .formatted(
            wanted.map(RunId::value).orElse("the newest restore"),
            settings.memberName(),
            labelOf(settings.survivor()));
  }
}
