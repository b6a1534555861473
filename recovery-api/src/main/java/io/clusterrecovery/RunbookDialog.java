package io.clusterrecovery;

import io.clusterrecovery.internal.screen.PlanDialog;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.internal.shared.files.StateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs a runbook in front of a person. See {@link Runbook#confirmAndRun()}. */
final class RunbookDialog {
  private RunbookDialog() {}

  /** Takes settings of its own, and completes them. */
  static Report confirmAndRun(String name, RunOrder order, RunbookSettings settings) {
    Path usual = StateFolder.of("journals");
    if (settings.journalName() == null) {
      settings.runId = settings.newRunId();
      settings.journal = usual.resolve(settings.runId.value());
    }
    if (EventListener.NONE.equals(settings.listener)) {
      settings.listener = ConsoleProgress.to(PlanDialog.screen());
    }
    RunStart start = new RunStart(name, order, settings);
    boolean begun = start.isBegun();
    RunbookPlan plan = begun ? start.planResume() : start.plan(order.ofNewRun());
    PlanDialog.confirm(plan.summary(), name, plan.refusals());
    if (settings.listener instanceof ConsoleProgress progress) {
      progress.skipWarningsOf(plan);
    }
    if (settings.journal != null && usual.equals(settings.journal.getParent())) {
      create(usual);
    }
    PlanDialog.screen().println(Printable.line("The journal is " + settings.journalName()));
    Report report = begun ? start.resume(plan) : start.run(plan);
    PlanDialog.print(
        report,
        report.summary()
            + (report.failure() == null
                ? ""
                : "\nTo continue, repeat this call on the same runbook, with the journal "
                    + settings.journalName()));
    return report.orThrow();
  }

  private static void create(Path folder) {
    try {
      Files.createDirectories(folder, OwnerOnly.folder(folder));
    } catch (IOException e) {
      throw Refusals.refused(
          Code.JOURNAL_UNUSABLE,
          "The folder for journals, %s, cannot be created: %s."
              .formatted(folder, FailureText.of(e, folder)),
          "Correct that, or give the runbook a journal elsewhere.",
          e);
    }
  }
}
