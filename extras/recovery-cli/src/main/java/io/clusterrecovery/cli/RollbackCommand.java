package io.clusterrecovery.cli;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "rollback",
    description = {
      "Put back what the restore of a run has replaced: etcd's old data. After a rewind, all members start again.",
      "With --site, this works on any machine.",
      "With --abandon, give any run up: that frees its locks, and changes no data.",
      "With --dns or --targets, put back what the run has changed in AWS instead.",
      "Shows the plan and asks before it changes anything."
    })
final class RollbackCommand implements Callable<Integer> {
  @Mixin StoredRunOptions stored = new StoredRunOptions();
  @Mixin CloudRollback cloud = new CloudRollback();
  @Mixin AbandonOptions abandon = new AbandonOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin Acceptance acceptance = new Acceptance();
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();

  @Option(
      names = "--take-over",
      paramLabel = "OWNER",
      description = "Take the locks of this owner, whose run works no more.")
  @Nullable String takeOver;

  @Option(names = "--plan", description = "Show the plan and its fingerprint, and change nothing.")
  boolean planOnly;

  @Override
  public Integer call() throws Exception {
    Recording recording = new Recording(output, detail, false, false);
    if (abandon.isWanted()) {
      return endByHosts(recording);
    }
    StoredRun run = abandon.findRun(stored.name).orElseThrow();
    if (cloud.isWanted()) {
      return rollBackCloud(run, recording);
    }
    return planOnly
        ? rollBack(run, recording)
        : recording.continuing(run.undoing(), () -> rollBack(run, recording));
  }

  private int endByHosts(Recording recording) throws Exception {
    if (cloud.isWanted() && abandon.abandon) {
      throw new IllegalArgumentException("--abandon does not go with --dns or --targets");
    }
    Optional<StoredRun> here = abandon.findRun(stored.name);
    RunId id =
        here.flatMap(run -> RunHistory.read(run.journal()).run())
            .orElseGet(() -> new RunId(stored.name));
    try (ClusterDescription cluster = abandon.describe(here, ssh)) {
      ClusterOperations operations =
          ClusterOperations.of(cluster).masters(AbandonOptions.newMasters(here));
      if (cloud.isWanted()) {
        RunHistory history =
            operations
                .findHistory(id)
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "no master that answers has the journal of run " + id));
        return rollBackCloud(
            cloud.runbook(
                id.value(),
                history,
                history.state() == RunHistory.State.ROLLED_BACK
                    || here.filter(StoredRun::isRolledBack).isPresent(),
                cluster),
            recording,
            report -> recording.show(report, report.toJson()));
      }
      RecoveryStep<Boolean> step = abandon.step(operations, id);
      Runbook.Builder book =
          Runbook.named((abandon.abandon ? "abandon " : "roll back ") + id)
              .listener(recording.progress());
      if (!abandon.abandon) {
        here.map(StoredRun::journal).ifPresent(book::undoing);
      }
      Optional.ofNullable(takeOver).ifPresent(book::takeOver);
      StepRef<Boolean> undone = book.step(step.operation(), step);
      RunbookPlan plan = output.await(book.build()::plan);
      return planOnly
          ? detail.show(plan, output)
          : recording.decide(
              plan,
              acceptance,
              () -> {
                if (!abandon.abandon) {
                  Report report = book.build().run(plan);
                  return recording.show(report, report.toJson());
                }
                // The one step plans again, and loses nothing whatever it finds.
                Report report = book.build().runJustPlanned(plan);
                if (report.failure() == null && here.isPresent()) {
                  here.get().markAbandoned(report.result(undone).orElseThrow());
                }
                return here.isPresent()
                    ? recording.show(here.get(), report, "")
                    : recording.show(report, report.toJson());
              });
    }
  }

  private int rollBackCloud(StoredRun run, Recording recording) throws Exception {
    requireJournal(run);
    try (ClusterDescription cluster = StoredRemedy.describe(run, ssh)) {
      return rollBackCloud(
          cloud.runbook(run.name(), RunHistory.read(run.journal()), run.isRolledBack(), cluster),
          recording,
          report -> recording.show(run, report, ""));
    }
  }

  private int rollBackCloud(
      Runbook.Builder steps, Recording recording, Function<Report, Integer> show) throws Exception {
    Runbook book = steps.listener(recording.progress()).build();
    RunbookPlan plan = book.plan();
    return planOnly
        ? detail.show(plan, output)
        : recording.decide(plan, acceptance, () -> show.apply(book.run(plan)));
  }

  private static RunId requireJournal(StoredRun run) {
    run.requireBegun();
    return RunHistory.read(run.journal())
        .run()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "run %s has no journal, which a rollback needs. 'recover report' shows whether it has changed anything. If so, %s and repeat the rollback"
                    .formatted(
                        run.name(), RecoverVocabulary.GENERAL.word(Setting.FETCH_JOURNAL, ""))));
  }

  private int rollBack(StoredRun run, Recording recording) throws Exception {
    try (StoredRemedy recovery = StoredRemedy.openForRollback(run, ssh)) {
      Runbook.Builder book =
          Runbook.named("roll back " + run.name()).journal(run.undoing()).undoing(run.journal());
      if (takeOver != null) {
        book.takeOver(takeOver);
      }
      RunId undone = requireJournal(run);
      Optional<String> rest = CloudRollback.command(run);
      book.step("roll back", recovery.masterNames().addTo(recovery.restorer().undoingRun(undone)));
      // A rollback can be interrupted too.
      boolean begun = book.build().isBegun();
      RunbookPlan plan = begun ? book.build().planResume() : book.build().plan();
      if (planOnly) {
        return detail.show(plan, output);
      }
      int status =
          recording.decide(
              plan,
              acceptance,
              () ->
                  recording.of(
                      run,
                      Recording.Part.ROLLBACK,
                      book,
                      undoing -> begun ? undoing.resume(plan) : undoing.run(plan)));
      if (status == 0) {
        rest.ifPresent(command ->
            recording
                .screen()
                .println("The run has also begun to change AWS. To undo that:\n  " + command));
      }
      return status;
    }
  }
}
