package io.clusterrecovery.internal.report;

import io.clusterrecovery.Moment;
import io.clusterrecovery.internal.text.Html;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** The tasks at the end of a report. Timelines hold each as a line, so its form never changes. */
public final class ReportTasks {
  private static final String BEGIN = "remains to do: ";

  private ReportTasks() {}

  static Moment moment(String runbook, Instant at, String task) {
    return new Moment(at, 0, runbook, Moment.Kind.LINE, BEGIN + task, null, 0);
  }

  /**
   * {@return the tasks in a timeline} The lines of a step can be a host's output, so none counts.
   */
  public static List<String> in(String runbook, List<Moment> timeline) {
    return linesAfter(BEGIN, runbook, timeline);
  }

  static List<String> linesAfter(String begin, String runbook, List<Moment> timeline) {
    return timeline.stream()
        .filter(m -> m.kind() == Moment.Kind.LINE && m.step().equals(runbook))
        .map(Moment::what)
        .filter(line -> line.startsWith(begin))
        .map(line -> line.substring(begin.length()))
        .toList();
  }

  static String section(List<String> tasks) {
    return tasks.isEmpty()
        ? ""
        : tasks.stream()
            .map(task -> "<li>" + Html.text(task) + "</li>")
            .collect(
                Collectors.joining(
                    "\n", "<section><h2>What remains to do</h2><ul>\n", "</ul></section>\n"));
  }
}
