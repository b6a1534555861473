package io.clusterrecovery.cli;

import io.clusterrecovery.Runbook;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.WaitLimit;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time limits of a run. They are no part of its plan, so a resume can have others. */
final class LimitOptions {
  @Option(
      names = "--deadline",
      paramLabel = "TIME",
      description = "How long the run may take. The default is 2h.")
  @Nullable Duration deadline;

  @Option(
      names = "--limit",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "WAIT=TIME",
      description =
          "How long to wait for: restore, sync, nodes, certificates, dns, targets, machines or operators.")
  Map<WaitLimit, Duration> limits = new EnumMap<>(WaitLimit.class);

  /** Takes the limits that were given later in place of these. */
  void override(LimitOptions later) {
    deadline = later.deadline == null ? deadline : later.deadline;
    limits.putAll(later.limits);
  }

  ClusterReader applyTo(ClusterReader reader) {
    limits.forEach(reader::limit);
    return reader;
  }

  Runbook.Builder applyTo(Runbook.Builder book) {
    return deadline == null ? book : book.deadline(deadline);
  }
}
