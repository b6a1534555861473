package io.clusterrecovery.cli;

import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "rollback",
    description = {
      "Put back what the restore of a run has replaced: etcd's old data. After a rewind, all members start again.",
      "Shows the plan and asks before it changes anything."
    })
final class RollbackCommand implements Callable<Integer> {
  @Mixin StoredRunOptions stored = new StoredRunOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin Acceptance acceptance = new Acceptance();
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();

  @Option(
      names = "--take-over",
      paramLabel = "OWNER",
      description = "Take the locks of this owner, whose run works no more.")
  @Nullable String takeOver;

  @Override
  public Integer call() throws Exception {
    StoredRun run = stored.run();
    Recording recording = new Recording(output, false, false);
    return recording.continuing(run.undoing(), () -> rollBack(run, recording));
  }

  private int rollBack(StoredRun run, Recording recording) throws Exception {
    try (StoredRemedy recovery = StoredRemedy.openForRollback(run, ssh)) {
      Runbook.Builder book =
          Runbook.named("roll back " + run.name()).journal(run.undoing()).undoing(run.journal());
      if (takeOver != null) {
        book.takeOver(takeOver);
      }
      RunId undone =
          RunHistory.read(run.journal())
              .run()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "the run %s has not begun, so it has changed nothing"
                              .formatted(run.name())));
      book.step("roll back", recovery.restorer().undoingRun(undone));
      // A rollback can be interrupted too.
      boolean begun = book.build().isBegun();
      RunbookPlan plan = begun ? book.build().planResume() : book.build().plan();
      return recording.decide(
          plan,
          detail,
          acceptance,
          () ->
              recording.of(
                  run,
                  Recording.Part.ROLLBACK,
                  book,
                  undoing -> begun ? undoing.resume(plan) : undoing.run(plan)));
    }
  }
}
