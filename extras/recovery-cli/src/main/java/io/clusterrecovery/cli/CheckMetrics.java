package io.clusterrecovery.cli;

import io.clusterrecovery.site.RecoveryReadiness;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** A check in Prometheus's text format. */
final class CheckMetrics {
  private static final String PREFIX = "cluster_recovery_check_";

  private final StringBuilder text = new StringBuilder();
  private final String site;

  /** Two clusters can have the same argument, but not the same file of metrics. */
  private CheckMetrics(String site, Path file) {
    this.site =
        label("site", site) + "," + label("file", file.toAbsolutePath().normalize().toString());
  }

  /**
   * {@return the metrics}
   *
   * @param result empty if the check could not be made
   */
  static String of(String site, Path file, Instant at, Optional<RecoveryReadiness> result) {
    CheckMetrics metrics = new CheckMetrics(site, file);
    metrics.addGauge("timestamp_seconds", "When the check began.", at.getEpochSecond());
    metrics.addGauge("undecided", "Whether the check could not be made.", result.isEmpty() ? 1 : 0);
    metrics.addGauge(
        "ready",
        "Whether the check was made, and found no obstacle.",
        result.filter(RecoveryReadiness::isReady).isPresent() ? 1 : 0);
    result.ifPresent(metrics::addResult);
    return metrics.text.toString();
  }

  private void addResult(RecoveryReadiness result) {
    addGauge(
        "unproven_starts",
        "How many members of etcd may not start again.",
        result.unprovenStarts().size());
    addGauge("warnings", "How many warnings the check has.", result.warnings().size());
    result
        .backupLoss()
        .ifPresent(loss ->
            addGauge(
                "backup_loss_seconds",
                "The time that a restore of the newest backup would lose.",
                loss.toSeconds()));
    addHead("answer", "1 for the answer that holds for a disaster and a master.");
    for (RecoveryReadiness.Disaster disaster : RecoveryReadiness.Disaster.values()) {
      boolean all = disaster == RecoveryReadiness.Disaster.ALL_LOST;
      for (String master : all ? result.masters().subList(0, 1) : result.masters()) {
        text.append(
            "%sanswer{%s,%s,%s,%s} 1\n"
                .formatted(
                    PREFIX,
                    site,
                    label("disaster", disaster.name().toLowerCase(Locale.ROOT)),
                    label("master", all ? "" : master),
                    label(
                        "answer",
                        result.answer(disaster, master).name().toLowerCase(Locale.ROOT))));
      }
    }
  }

  private void addGauge(String name, String help, long value) {
    addHead(name, help);
    text.append("%s%s{%s} %s\n".formatted(PREFIX, name, site, value));
  }

  private void addHead(String name, String help) {
    text.append("# HELP %1$s %2$s\n# TYPE %1$s gauge\n".formatted(PREFIX + name, help));
  }

  private static String label(String name, String value) {
    return "%s=\"%s\""
        .formatted(name, value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n"));
  }
}
