package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the runs of a unit from systemd's lines in the journal (src/core/unit.c, job.c, execute.c).
 */
final class UnitRuns {
  private static final Pattern EXIT =
      Pattern.compile("process exited, code=(\\w+),? status=(\\d+)(?:/(\\S+))?");
  private static final Pattern ENDED =
      Pattern.compile("Failed with result|entered failed state|Deactivated successfully");
  private static final Pattern BEGUN = Pattern.compile("^Start(ing|ed) ");
  private static final Pattern NOT_RUN =
      Pattern.compile("Failed at step|Failed to load environment|start.* operation timed out");
  private static final Pattern SKIPPED =
      Pattern.compile(
          "Dependency failed|failed with result 'dependency'|[Cc]ondition check|Assertion failed");
  private static final Pattern NO_MEMORY = Pattern.compile("oom-kill|OOM killer");

  private UnitRuns() {}

  static RecentRuns parse(Definition.Unit unit, boolean runs, HostAnswers printed) {
    List<LogLine> systemd = LogLine.parse(printed.all("supervisor"));
    List<LogLine> own = LogLine.parse(printed.all("log"));
    Instant begun =
        LogErrors.last(LogErrors.matching(systemd, BEGUN)).map(LogLine::at).orElse(Instant.EPOCH);
    // A start by hand sets the count back, and makes earlier ends history.
    Optional<RecentRuns.End> end =
        LogErrors.last(LogErrors.matching(systemd, ENDED))
            .map(LogLine::at)
            .filter(
                at -> !unit.isStopped() && (unit.restarts() > 0 || (!runs && !at.isBefore(begun))))
            .map(at -> end(at, systemd, own));
    return new RecentRuns(
        begun,
        unit.restarts(),
        end,
        own,
        obstacle(unit, systemd, printed.all("blocker")),
        skipped(unit, systemd),
        printed.is("swap"));
  }

  private static RecentRuns.End end(Instant at, List<LogLine> systemd, List<LogLine> own) {
    List<LogLine> near = LogErrors.between(systemd, at.minusSeconds(15), at);
    Optional<LogLine> exit = LogErrors.last(LogErrors.matching(near, EXIT));
    String how =
        exit.flatMap(line -> EXIT.matcher(line.text()).results().findFirst())
                .map(found ->
                    found.group(1).equals("exited")
                        ? "status " + found.group(2)
                        : "signal " + Objects.requireNonNullElse(found.group(3), found.group(2)))
                .orElse("")
            + (LogErrors.matching(near, NO_MEMORY).isEmpty() ? "" : ", out of memory");
    Optional<LogLine> notRun =
        LogErrors.last(
            LogErrors.matching(LogErrors.between(near, at.minusSeconds(1), at), NOT_RUN));
    return notRun.isPresent()
        ? new RecentRuns.End(at, "", notRun)
        : RecentRuns.End.of(exit.map(LogLine::at).orElse(at), how, own);
  }

  private static Optional<String> obstacle(
      Definition.Unit unit, List<LogLine> systemd, List<String> blockers) {
    boolean waits =
        unit.hasJob()
            || skipped(unit, systemd)
                .filter(line -> line.text().matches(".*[Dd]ependency.*"))
                .isPresent();
    return waits && !blockers.isEmpty()
        ? Optional.of(
            "It needs other units first: %s."
                .formatted(LogQuotes.clean(String.join(", ", blockers))))
        : Optional.empty();
  }

  /** The reason may be gone by now, so it is no obstacle to the next start. */
  private static Optional<LogLine> skipped(Definition.Unit unit, List<LogLine> systemd) {
    return LogErrors.last(systemd)
        .filter(line -> unit.isStopped() && SKIPPED.matcher(line.text()).find());
  }
}
