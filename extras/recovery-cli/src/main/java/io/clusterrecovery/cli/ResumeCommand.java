package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "resume",
    description = {
      "Continue a run that was interrupted or has failed.",
      "Each step looks again and does only what is left. If the accepted plan does not cover that,"
          + " shows a new plan and asks."
    })
final class ResumeCommand implements Callable<Integer> {
  /** With these codes, a step says that the accepted plan does not cover its changes. */
  private static final Set<Code> NOT_COVERED =
      Set.of(Code.PLAN_DRIFTED, Code.PLAN_OF_OTHER_VERSION, Code.RUN_ENDED);

  @Mixin StoredRunOptions stored = new StoredRunOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin LimitOptions limits = new LimitOptions();
  @Mixin Acceptance acceptance = new Acceptance();
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();
  @Mixin KeepOption keep = new KeepOption();

  @Option(
      names = "--new",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "NAME=ADDRESS",
      description = "Correct the new masters of the run. Name all of them.")
  List<String> fresh = List.of();

  @Option(
      names = "--release-controllers",
      description = "Let the controllers act on the restored state, without a question.")
  boolean release;

  @Override
  public Integer call() throws Exception {
    StoredRun run = stored.run();
    if (run.isRolledBack()) {
      throw refused(
          Code.RUN_ENDED,
          "Run %s was rolled back, so its plan counts no more.".formatted(run.name()),
          "If it still locks or fences a host, repeat 'recover rollback %s'. For a new recovery, use 'recover run'. It shows a new plan and asks."
              .formatted(run.name()));
    }
    if (run.isTakenBack()) {
      throw refused(
          Code.RUN_ENDED,
          "Run %s was abandoned, so its plan counts no more.".formatted(run.name()),
          "To begin anew, repeat its command. That shows a new plan and asks.");
    }
    if (!run.hasBegun()) {
      throw refused(
          Code.JOURNAL_UNUSABLE,
          "Run %s has not begun, and has changed nothing.".formatted(run.name()),
          "Repeat the command that started it. The file asked.properties in %s has its arguments."
              .formatted(run.folder()));
    }
    boolean withPlan = acceptance.fingerprint != null || !fresh.isEmpty() || keep.master != null;
    Recording recording =
        new Recording(
            output,
            detail,
            !release && acceptance.interactive(),
            !release && StoredRemedy.asked(run).holdsControllers());
    if (RunHistory.read(run.journal()).state() == RunHistory.State.FINISHED) {
      if (withPlan) {
        throw finished(run);
      }
      return resume(run, recording, false);
    }
    return recording.continuing(
        run.journal(), () -> resume(run, recording, withPlan || run.isAbandoned()));
  }

  private int resume(StoredRun run, Recording recording, boolean withPlan) throws Exception {
    try (StoredRemedy recovery = StoredRemedy.open(run, ssh, limits, fresh, keep, release)) {
      if (withPlan) {
        return decide(run, recovery, recording);
      }
      Report report =
          recording.record(run, Recording.Part.RECOVERY, recovery.runbook(), Runbook::resume);
      RecoveryException failure = report.failure();
      if (!(failure instanceof RefusedException) || !NOT_COVERED.contains(failure.code())) {
        return recording.show(run, Recording.Part.RECOVERY, report);
      }
      if (acceptance.interactive()) {
        recording
            .screen()
            .printf("%n%s%n%n", Wrapped.hanging("", output.words().apply(failure.found()), ""));
        return decide(run, recovery, recording);
      }
      RunbookPlan rest = plan(recovery, recording);
      int status =
          recording.show(
              run,
              report,
              rest.refusals().isEmpty()
                  ? "recover resume %s --accept %s".formatted(run.name(), rest.fingerprint())
                  : "");
      offer(run, rest, recording);
      return status;
    }
  }

  private int decide(StoredRun run, StoredRemedy recovery, Recording recording) throws Exception {
    RunbookPlan plan = plan(recovery, recording);
    return recording.decide(plan, acceptance, () -> carryOut(run, recovery, recording, plan));
  }

  private int carryOut(StoredRun run, StoredRemedy recovery, Recording recording, RunbookPlan plan)
      throws IOException {
    run.markResumed();
    if (!fresh.isEmpty()) {
      run.correctNewMasters(fresh);
    }
    if (keep.master != null) {
      run.keepClusterOf(keep.master);
    }
    return recording.of(
        run, Recording.Part.RECOVERY, recovery.runbook(), book -> book.resume(plan));
  }

  /** Without a terminal, the person accepts the plan with another command. */
  private void offer(StoredRun run, RunbookPlan plan, Recording recording) {
    recording.screen().printf("%nThe plan for the rest of the run:%n%s%n", detail.of(plan));
    if (plan.refusals().isEmpty()) {
      recording
          .screen()
          .printf(
              "To carry it out:%n  recover resume %s --accept %s%n",
              run.name(), plan.fingerprint());
    } else {
      Acceptance.tell(plan, recording.screen());
    }
  }

  private static RunbookPlan plan(StoredRemedy recovery, Recording recording) {
    return recording.asking(recovery.runbook()).build().planResume();
  }

  private static RefusedException finished(StoredRun run) {
    return refused(
        Code.RUN_ENDED,
        "Run %s has finished, so its plan counts no more.".formatted(run.name()),
        "For a new recovery, use 'recover run'. It shows a new plan and asks.");
  }
}
