package io.clusterrecovery.cli;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Confirmation;
import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.host.LockProof;
import io.clusterrecovery.internal.shared.master.Eviction;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Runs a runbook in front of a person, and keeps its report. */
final class Recording {
  private static final String RELEASE = "release/";

  /** The exit status of a run whose controllers wait, as was asked for or because of a hazard. */
  private static final int HELD = 6;

  private final Output output;
  private final PlanDetail detail;
  private final ConsoleProgress progress;
  private final Confirmation confirmation;
  private final boolean interactive;
  private final boolean holding;
  private boolean reported;
  private boolean released;
  private boolean held;

  /** The two runbooks that a stored run can have. */
  enum Part {
    RECOVERY("report", "resume"),
    ROLLBACK("rollback", "rollback");

    /** The name of the report's files, without their ends. */
    final String files;

    private final String command;

    Part(String files, String command) {
      this.files = files;
      this.command = command;
    }

    Path journal(StoredRun run) {
      return this == RECOVERY ? run.journal() : run.undoing();
    }

    /** {@return the command that continues it} */
    String again(StoredRun run) {
      return "recover %s %s".formatted(command, run.name());
    }
  }

  /**
   * Creates the recording of one command.
   *
   * @param holding whether the run stops before the release of the controllers, if nobody is asked
   */
  Recording(Output output, PlanDetail detail, boolean interactive, boolean holding) {
    this.holding = holding;
    this.output = output;
    this.interactive = interactive;
    this.detail = detail;
    this.progress = detail.showsWholeRun() ? output.progress().withDetails() : output.progress();
    this.confirmation = progress.pausingFor(new ReleaseQuestion());
  }

  EventListener progress() {
    return progress;
  }

  /** {@return where people read; with JSON, that is not where programs do} */
  PrintWriter screen() {
    return output.json ? output.err() : output.out();
  }

  /**
   * Shows a plan, and carries it out if it can be and is accepted.
   *
   * @return the exit status
   */
  int decide(RunbookPlan plan, Acceptance acceptance, Callable<Integer> carryingOut)
      throws Exception {
    screen().println(detail.of(plan));
    progress.skipWarningsOf(plan);
    if (!plan.refusals().isEmpty()) {
      if (output.json) {
        output.printJson(plan.toJson());
      }
      Acceptance.tell(plan, screen());
      return Outcome.REFUSED.exitStatus();
    }
    if (!acceptance.of(plan, screen())) {
      screen().println("The plan was not accepted, so this command has changed nothing.");
      output.printFailure(
          new Failure(
              Outcome.REFUSED,
              List.of(
                  new Refusal(
                      Code.NOT_CONFIRMED,
                      "The plan was not accepted.",
                      "To carry it out, give --accept %s.".formatted(plan.fingerprint()))),
              null));
      return Outcome.REFUSED.exitStatus();
    }
    return carryingOut.call();
  }

  /** Sets who is asked. A plan depends on that, so this comes before the runbook's plan. */
  Runbook.Builder asking(Runbook.Builder book) {
    return interactive || holding ? book.confirming(confirmation) : book;
  }

  /**
   * Runs a runbook, and keeps and shows its report.
   *
   * @param action starts or resumes the runbook
   * @return the exit status
   */
  int of(StoredRun run, Part part, Runbook.Builder book, Function<Runbook, Report> action) {
    return show(run, part, record(run, part, book, action));
  }

  /** Runs a runbook, and keeps its report. */
  Report record(StoredRun run, Part part, Runbook.Builder book, Function<Runbook, Report> action) {
    return record(run, part, () -> action.apply(build(book)));
  }

  /** {@return the runbook, with this screen and its questions} */
  Runbook build(Runbook.Builder book) {
    return asking(book).listener(progress).build();
  }

  /** Runs a runbook from {@link #build}, and keeps its report. */
  Report record(StoredRun run, Part part, Supplier<Report> action) {
    String more =
        detail.showsWholeRun()
            ? "Its files: " + run.folder()
            : "'recover report' has its details afterwards.";
    screen().println("Run %s. %s".formatted(run.name(), more));
    Report report = Interruption.telling(() -> tellInterrupted(run, part), action);
    try {
      run.keep(part, report);
    } catch (IOException e) {
      // The result and the way on matter more than their copy.
      screen()
          .println(
              Wrapped.of(
                  "WARNING: ",
                  "This machine could not keep the report in %s: %s. Mend that before you continue the run."
                      .formatted(run.folder(), FailureText.of(e))));
    }
    return report;
  }

  /**
   * Shows a report, and returns the exit status.
   *
   * @param next the command that continues the run; "" if there is none
   */
  int show(StoredRun run, Report report, String next) {
    return show(report, RunJson.of(report.toJson(), run, next));
  }

  /** Shows a report, or this JSON in its place. Returns the exit status. */
  int show(Report report, String json) {
    if (output.json) {
      output.printJson(json);
      tell(report.remaining());
    } else {
      output
          .out()
          .println(
              detail.showsWholeRun()
                  ? report.textIn(output.words())
                  : report.summaryIn(output.words()));
    }
    reported = true;
    return held ? HELD : report.exitStatus();
  }

  /** Shows a report and, after a failure, how to continue. Returns the exit status. */
  int show(StoredRun run, Part part, Report report) {
    RecoveryException failure = report.failure();
    held |= isHeldByHazard(report);
    String next =
        failure == null || LockProof.isLoss(failure)
            ? ""
            : part.again(run) + (held ? " --release-controllers" : "");
    int status = show(run, report, next);
    if (!next.isEmpty()) {
      screen()
          .println(
              held
                  ? "The controllers wait. To continue:\n  " + next
                  : new WaysOn(run, part).text());
    }
    return status;
  }

  private static boolean isHeldByHazard(Report report) {
    RecoveryException failure = report.failure();
    return failure != null
        && failure.code() == Code.HAZARD_NOT_ACCEPTED
        && report.steps().stream()
            .anyMatch(
                step -> step.name().equals(Plans.RELEASE) && step.outcome() == Outcome.REFUSED);
  }

  /**
   * Runs a command that goes on with a run. If it ends without a report, its screen and its exit
   * status still cover the earlier attempts.
   */
  int continuing(Path journal, Callable<Integer> command) throws Exception {
    int status = orTasks(List.of(), command);
    RunHistory history = RunHistory.read(journal);
    if (reported || !history.hasChanges() || history.state() == RunHistory.State.FINISHED) {
      return status;
    }
    screen().println("Earlier attempts of this run have made changes.");
    tell(history.remaining());
    return status == Outcome.REFUSED.exitStatus() ? Outcome.FAILED.exitStatus() : status;
  }

  /** Runs a command. If it fails, shows the failure as any other, and then these tasks. */
  int orTasks(List<String> tasks, Callable<Integer> command) throws Exception {
    try {
      return command.call();
    } catch (RuntimeException e) {
      CommandLine line = output.command.commandLine();
      int status =
          line.getExecutionExceptionHandler()
              .handleExecutionException(e, line, line.getParseResult());
      tell(tasks);
      return status;
    }
  }

  private void tell(List<String> tasks) {
    if (!tasks.isEmpty()) {
      screen().println(Presenter.of(output.words()).addTasks("", tasks));
    }
  }

  /** The plan was accepted as a whole. Only the controllers wait for another word. */
  private final class ReleaseQuestion implements Confirmation {
    @Override
    public boolean asksAbout(String step, Change change) {
      return change.id().equals(Eviction.QUESTION)
          || (change.id().startsWith(RELEASE) && !released);
    }

    @Override
    public boolean confirms(String step, Change change) {
      if (change.id().equals(Eviction.QUESTION)) {
        return confirmsEviction(change);
      }
      held = !interactive;
      released =
          interactive
              && Terminal.agrees(
                  "The controllers wait. Type yes to let them act on the restored state: ",
                  screen());
      return released;
    }

    private boolean confirmsEviction(Change change) {
      screen()
          .println(
              Wrapped.of(
                  "WARNING: ",
                  "The API is open, but %s. %s Say no, correct the cause and resume: the pods keep running meanwhile. Say yes if those workers are off, or if a later step cures the cause, such as a load balancer or a webhook."
                      .formatted(change.from(), Eviction.DANGER)));
      return Terminal.agrees("Type yes to start the controllers anyway: ", screen());
    }
  }

  private void tellInterrupted(StoredRun run, Part part) {
    progress.mute();
    PrintWriter screen = screen();
    screen.println();
    String next = part == Part.ROLLBACK || run.hasBegun() ? part.again(run) : "";
    screen.println(
        next.isEmpty()
            ? "INTERRUPTED before the run began. To start it, repeat the command."
            : "INTERRUPTED. " + new WaysOn(run, part).text());
    screen.flush();
    List<String> tasks = RunHistory.read(part.journal(run)).remaining();
    tell(tasks);
    screen.flush();
    if (output.json) {
      output.printJson(RunJson.interrupted(run, next, tasks));
    }
  }
}
