package io.clusterrecovery.internal.report;

import io.clusterrecovery.Moment;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The cluster's state after a failure. Timelines hold it as a line, so its form never changes. */
public final class ReportStanding {
  private static final String BEGIN = "where the cluster stands: ";

  private ReportStanding() {}

  static Moment moment(String runbook, Instant at, String standing) {
    return new Moment(at, 0, runbook, Moment.Kind.LINE, BEGIN + standing, null, 0);
  }

  public static Optional<String> in(String runbook, List<Moment> timeline) {
    return ReportTasks.linesAfter(BEGIN, runbook, timeline).stream().findFirst();
  }
}
