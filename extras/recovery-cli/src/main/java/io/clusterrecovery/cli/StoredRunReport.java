package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.cli.Recording.Part;
import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.internal.stored.StoredTasks;
import io.kubernetes.client.openapi.JSON;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The present state of a stored run. Its report files tell how one attempt has ended; the journals
 * tell whether another attempt or a rollback came after it.
 */
final class StoredRunReport {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final StoredRun run;
  private final Map<Part, Optional<RunHistory>> histories = new EnumMap<>(Part.class);
  private final Map<Part, RefusedException> unusable = new EnumMap<>(Part.class);

  /** Reads each journal once, when it is first needed. */
  StoredRunReport(StoredRun run) {
    this.run = run;
  }

  /** {@return one line for the list of runs} */
  String headline() throws IOException {
    if (isRolledBack()) {
      return is(Part.ROLLBACK, State.FINISHED) ? "rolled back" : "rolled back in part";
    }
    if (isAbandoned()) {
      return "abandoned";
    }
    return report(Part.RECOVERY, Form.TEXT)
        .flatMap(text -> text.lines().findFirst())
        .orElse(history(Part.RECOVERY).isPresent() && !run.hasBegun() ? "not begun" : "not ended");
  }

  /** {@return the name of the run's {@link State}, or UNREADABLE if its journal is damaged} */
  String state() {
    return isRolledBack()
        ? State.ROLLED_BACK.name()
        : history(Part.RECOVERY).map(history -> history.state().name()).orElse("UNREADABLE");
  }

  /** {@return the open tasks} After a rollback, those of the recovery would do harm. */
  List<String> remaining() {
    if (isAbandoned() && run.isTakenBack()) {
      return List.of();
    }
    return history(last()).map(RunHistory::remaining).orElse(List.of());
  }

  /**
   * {@return the report for people}
   *
   * @throws IllegalArgumentException if the run, or its rollback, has not ended
   */
  String text() throws IOException {
    if (isAbandoned()) {
      return RemainingTasks.after(
          "Run %s was abandoned%s."
              .formatted(
                  run.name(),
                  run.isTakenBack()
                      ? " before it replaced any data"
                      : ". Its changes so far have stayed"),
          remaining());
    }
    Part last = last();
    String report = required(last, Form.TEXT).stripTrailing();
    String before = "";
    if (last == Part.ROLLBACK) {
      before =
          "Run %s was %s.\n\n".formatted(run.name(), headline())
              + report(Part.RECOVERY, Form.TEXT)
                  .map(recovery -> StoredTasks.withoutTasks(recovery).stripTrailing() + "\n\n")
                  .orElse("");
    }
    String page =
        run.report(last, "html").isPresent()
            ? "\nAs a page: " + run.folder().resolve(last.files + ".html")
            : "";
    String again = next().isEmpty() ? "" : "\n" + new WaysOn(run, last).textForLater();
    return RemainingTasks.after(
            before + StoredTasks.withoutTasks(report) + page, StoredTasks.tasksIn(report))
        + again;
  }

  /**
   * {@return the report for programs} After a rollback it has that report as {@code rollback}.
   *
   * @throws IllegalArgumentException as {@link #text}
   */
  String json() throws IOException {
    if (isAbandoned()) {
      ObjectNode whole = (ObjectNode) JSON.readTree(report(Part.RECOVERY, Form.JSON).orElse("{}"));
      return whole
          .put("abandoned", true)
          .set("remaining", JSON.valueToTree(remaining()))
          .toPrettyString();
    }
    Part last = last();
    String report = required(last, Form.JSON);
    if (last == Part.RECOVERY) {
      return report;
    }
    JsonNode rollback = JSON.readTree(report);
    ObjectNode whole = (ObjectNode) JSON.readTree(report(Part.RECOVERY, Form.JSON).orElse("{}"));
    whole.remove("remaining");
    whole.set("rollback", rollback);
    whole.set("remaining", JSON.valueToTree(remaining()));
    return whole.toPrettyString();
  }

  /** {@return the command that continues the run or its rollback; "" if neither has stopped} */
  String next() {
    return is(last(), State.STOPPED) && !isAbandoned() ? last().again(run) : "";
  }

  /** {@return how to go on with a run that has changed something, and has not finished} */
  Optional<String> waysOn() {
    return history(last())
        .filter(
            history -> !isAbandoned() && history.hasChanges() && history.state() != State.FINISHED)
        .map(any -> new WaysOn(run, last()).textForLater());
  }

  private boolean isAbandoned() {
    return run.isAbandoned() && !isRolledBack() && !is(Part.RECOVERY, State.FINISHED);
  }

  private Part last() {
    return isRolledBack() ? Part.ROLLBACK : Part.RECOVERY;
  }

  private String required(Part part, Form form) throws IOException {
    Optional<String> report = report(part, form);
    if (report.isPresent()) {
      return report.get();
    }
    if (history(part).isEmpty()) {
      throw requireNonNull(unusable.get(part));
    }
    if (part == Part.RECOVERY && history(part).flatMap(RunHistory::run).isEmpty()) {
      run.requireBegun();
    }
    throw new IllegalArgumentException(
        "%s %s has not ended. To continue: %s"
            .formatted(
                part == Part.ROLLBACK ? "the rollback of run" : "run",
                run.name(),
                part.again(run)));
  }

  /** The report of an earlier attempt would deny what a later one has changed. */
  private Optional<String> report(Part part, Form form) throws IOException {
    return is(part, State.NOT_ENDED)
        ? Optional.empty()
        : run.report(part, form.suffix())
            .map(form.ofFile())
            .or(() -> history(part).flatMap(RunHistory::report).map(form.ofJournal()));
  }

  private boolean isRolledBack() {
    return history(Part.RECOVERY)
        .flatMap(recovery ->
            history(Part.ROLLBACK).map(rollback -> StoredRun.isRolledBack(recovery, rollback)))
        .orElse(false);
  }

  private boolean is(Part part, State state) {
    return history(part).filter(history -> history.state() == state).isPresent();
  }

  /** The report files can be read also if the journal is damaged. */
  private Optional<RunHistory> history(Part part) {
    return histories.computeIfAbsent(
        part,
        _ -> {
          try {
            return Optional.of(RunHistory.read(part.journal(run)));
          } catch (RefusedException e) {
            unusable.put(part, e);
            return Optional.empty();
          }
        });
  }

  /** A form of the report, and how it is made from its file or, without one, from the journal. */
  private record Form(
      String suffix, UnaryOperator<String> ofFile, Function<Report, String> ofJournal) {
    /** Earlier releases have stored the words for Java. */
    static final Form TEXT =
        new Form(
            "txt", RecoverVocabulary.GENERAL, report -> report.textIn(RecoverVocabulary.GENERAL));

    static final Form JSON = new Form("json", UnaryOperator.identity(), Report::toJson);
  }
}
