package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.SingleOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Carries a restore out. */
record RestoreExecution(
    RestoreSettings settings,
    RestoreSource source,
    RestoreCheckpoint memory,
    Work work,
    Safeguards guards) {

  private static final String ROLL_BACK =
      "Roll this run back: that removes its copies, and starts again what it has stopped.";

  /**
   * The changes on the survivor.
   *
   * @param restart restarts the programs that cache etcd's data
   * @param holding whether the controllers wait after the restore
   */
  record Work(
      PlannedGate gate,
      Restoration restoration,
      RestoreRevisions revisions,
      Actions restart,
      boolean holding) {

    /** {@return false if an earlier attempt has put the restored data in place} */
    boolean replacesData() {
      return !restoration.inPlace();
    }
  }

  /**
   * What protects data and applications around that work.
   *
   * @param refence sets the fences that are missing since an earlier attempt has passed the gate
   */
  record Safeguards(
      OldDataWatch oldData,
      Consumer<RunContext> refence,
      SafetySnapshots snapshots,
      ApplicationHarm harm,
      OlderStateRisks risks,
      OldMemberWatch oldMembers) {}

  RestoreResult execute(RunContext run) {
    guards.oldMembers().proof().begin();
    RewindSnapshot wayBack = new RewindSnapshot(settings, run);
    if (settings.rewind()) {
      wayBack.begin();
    }
    guards.oldData().record(run);
    memory.keep(run);
    guards.harm().keep(run);
    guards.risks().keep(run);
    Supplier<SafetySnapshot> taking =
        settings.rewind() ? wayBack::result : guards.snapshots().beginBefore(guards.oldData(), run);
    if (settings.kind().emptyHost()) {
      HostFile.write(
          settings.survivor(), RunFolder.emptyHostMarker(run.runId()), Secret.of("yes\n"));
    }
    RestoreMarker.begin(settings.survivor(), run.runId());
    List<String> loggedBefore = guards.oldMembers().readEarlierLines(work.restoration());
    VerifiedEtcd verified = restoreAndVerify(run);
    guards.risks().verify(run);
    work.revisions().resolveIfBumped(verified, run);
    OldMembers old = oldMembers(run);
    List<String> asking =
        old.asking(
            work.restoration(),
            loggedBefore,
            verified.answered().plus(settings.tuning().oldMembersWatch()),
            run);
    guards.oldMembers().conclude(asking, !work.restart().changes().isEmpty(), run);
    work.restart().act().accept(run);
    SafetySnapshot before = taking.get();
    SafetySnapshot after = guards.snapshots().after(findRestored(), before, run);
    Optional<String> advice = Optional.empty();
    if (work.holding()) {
      advice = findExtractAdvice(settings.rewind() ? before : findKept(before, run), after);
    }
    SnapshotProtection.settle(settings, run.runId(), run);
    tellHarm(advice, run);
    guards.risks().leaveTasks(work.holding(), advice, guards.oldMembers().inRecovery(), run);
    remember(verified, old, run);
    List<EtcdMember> former =
        old.all().stream().filter(m -> !m.name().equals(settings.memberName())).toList();
    long revision = work.revisions().revisionBump().snapshot();
    return new RestoreResult(
        run.runId(),
        verified.clusterId(),
        verified.member(),
        verified.revision(),
        verified.at(),
        asking,
        before,
        after,
        run.changed(),
        run.remaining(),
        revision == 0 ? OptionalLong.empty() : OptionalLong.of(revision),
        former,
        old.among(asking),
        NamedLoss.recall(run),
        work.holding());
  }

  private Optional<Snapshot> findRestored() {
    return source instanceof RestoreSource.FromSnapshot from
        ? Optional.of(guards.risks().restored(from.snapshot()))
        : Optional.empty();
  }

  private SafetySnapshot findKept(SafetySnapshot before, RunContext run) {
    return before.file().isPresent()
        ? before
        : guards.snapshots().keptBefore(run, SafetySnapshots.EARLIER);
  }

  /** The advice waits on the hosts for the person who releases the controllers. */
  private void tellHarm(Optional<String> advice, RunContext run) {
    if (advice.isEmpty()) {
      guards.harm().leaveTasks(run);
      return;
    }
    for (RemoteHost host : settings.apiHosts()) {
      ControllerHold.recordExtractAdvice(host, advice.get(), guards.harm().changed());
    }
  }

  private Optional<String> findExtractAdvice(SafetySnapshot before, SafetySnapshot after) {
    return source instanceof RestoreSource.FromSnapshot from
        ? ExtractAdvice.afterRestore(before, after, from.snapshot().contents().revision())
        : Optional.empty();
  }

  /** Old members are those that this run or the snapshot names. */
  private OldMembers oldMembers(RunContext run) {
    List<EtcdMember> old = new ArrayList<>(RestoreCheckpoint.of(run).orElse(memory).members());
    old.addAll(source.members());

    return new OldMembers(old, settings.otherHosts());
  }

  private VerifiedEtcd restoreAndVerify(RunContext run) {
    try {
      carryOut(run);
      RestoreVerification.Expected expected =
          new RestoreVerification.Expected(
              work.restoration().restoredDirectory(),
              work.revisions().lowest(settings.survivor(), run.runId()));
      VerifiedEtcd first = RestoreVerification.verify(settings, work.restoration(), expected, run);
      return work.restoration().settle(run)
          ? RestoreVerification.verify(settings, work.restoration(), expected, run)
          : first;
    } catch (RecoveryException e) {
      if ((!work.gate().isPassed() || e.code() == Code.PLAN_DRIFTED)
          && !work.restoration().inPlace()) {
        // The old cluster is still the only one: nobody must be told to wipe its members.
        run.remaining().forEach(run::resolved);
      }
      throw e instanceof RefusedException && run.changed().isEmpty() ? e : withDataState(e, run);
    }
  }

  /**
   * The run looks at the other members by itself for a method that does not ask before its start.
   */
  private void carryOut(RunContext run) {
    Permissions permissions = Permissions.of(run);
    if (work.restoration().inPlace()) {
      permissions.setCheckDue(true);
    }
    permissions.withCheck(
        () -> work.gate().requireNoneBack(run),
        () -> guards.refence().andThen(work.restoration()::carryOut).accept(run));
    permissions.setCheckDue(false);
  }

  private RecoveryException withDataState(RecoveryException e, RunContext run) {
    String found = e.found().replaceFirst("\\.?$", ". ") + state();
    String goOn = SingleOperation.of(run).isPresent() ? SingleRestore.NEXT : UnfinishedRestore.NEXT;
    String next =
        e.code() == Code.LOST_MEMBER_ALIVE
                && (work.gate().isPassed() || work.restoration().inPlace())
            ? e.next()
            : e.next() + " " + (e.code() == Code.QUORUM_IS_THERE ? ROLL_BACK : goOn);
    if (e instanceof TimedOutException t) {
      return new TimedOutException(
          t.waitingFor(), t.limit(), found, run.changed(), t.unknown(), next, e);
    }
    return run.failure(e.code(), found, next, e);
  }

  /** The reader of a failure must know which data is in place. */
  private String state() {
    try {
      return work.restoration().state();
    } catch (RecoveryException unknown) {
      return "The SDK could not check the state of the data: " + unknown.found();
    }
  }

  /**
   * The copy of the snapshot holds secrets of the cluster, and is not needed any more; it goes
   * first, since nobody comes back once the record is there.
   */
  private void remember(VerifiedEtcd verified, OldMembers old, RunContext run) {
    removeUpload(settings.survivor(), run.runId());
    RestoreRecord record =
        new RestoreRecord(
            run.runId().value(),
            settings.memberName(),
            source.id(),
            verified.clusterId(),
            verified.at().toString(),
            verified.revision());
    new PastRestore(
            record,
            Stream.concat(old.all().stream().map(EtcdMember::id), RestoreHistories.comparedIds(run))
                .filter(id -> !id.equals(verified.member().id()))
                .distinct()
                .toList())
        .writeTo(settings.survivor());
  }

  static void removeUpload(RemoteHost survivor, RunId run) {
    runChecked(
        survivor,
        "removing the uploaded snapshot",
        Command.of("rm", "-f", "--", RunFolder.of(run) + "/snapshot.db").asRoot());
  }
}
