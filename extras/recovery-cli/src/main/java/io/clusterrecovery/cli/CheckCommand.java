package io.clusterrecovery.cli;

import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.site.ClusterChecker;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.RecoveryReadiness;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "check",
    sortOptions = false,
    description = {
      "Say whether a working cluster could be recovered. Run it every night.",
      "Changes nothing. The exit status is 0 if no obstacle was found, 1 if something is not ready, and 4 if the check could not be made."
    })
final class CheckCommand implements Callable<Integer> {
  private static final int NOT_READY = 1;

  @Parameters(paramLabel = SiteArgument.LABEL, description = SiteArgument.DESCRIPTION)
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Option(names = "--age-key", paramLabel = "FILE", description = BackupOptions.KEY)
  @Nullable Path key;

  @Option(
      names = "--snapshot",
      paramLabel = "FILE",
      description = "A snapshot for the survivor, in place of the site's newest backup.")
  @Nullable Path snapshot;

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      description = "How old the backup may be. The default is 26h.")
  @Nullable Duration maxAge;

  @Option(
      names = "--require-proven-start",
      description = "Exit with 1 also if an etcd may not start again, after a change on its host.")
  boolean provenStart;

  @Option(names = "--verbose", description = "Show all findings, also beyond 30 lines.")
  boolean details;

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description = "Write the answers there in Prometheus's text format, by one rename.")
  @Nullable Path metrics;

  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    return Interruption.cleaningUp(() -> output.printFailure(Failure.INTERRUPTED), this::report);
  }

  /** A check that fails must not leave yesterday's "ready" in the metrics. */
  private int report() {
    Instant start = Instant.now();
    Optional<RecoveryReadiness> result = Optional.empty();
    try {
      RecoveryReadiness found = QuickObservation.run(this::check);
      result = Optional.of(found);
      output
          .out()
          .println(
              output.json
                  ? Facts.json(Facts.parse(found.toJsonIn(output.words())))
                  : details ? found.detailsIn(output.words()) : found.textIn(output.words()));
      return found.isReady() && (!provenStart || found.unprovenStarts().isEmpty()) ? 0 : NOT_READY;
    } finally {
      if (metrics != null) {
        MetricsFile.write(metrics, CheckMetrics.of(site.typed(), metrics, start, result));
      }
    }
  }

  private RecoveryReadiness check() {
    Optional<Path> file =
        RemedyArguments.snapshot(snapshot).map(given -> SnapshotKey.open(given, key));
    if (file.filter(ClusterBackups::isBackup).isPresent()) {
      throw new IllegalArgumentException(
          "leave out --snapshot: with a site file, the check finds the newest backup in the store");
    }
    ClusterReader reader = ssh.reader();
    try (ClusterDescription cluster = output.await(() -> site.open(reader, Optional.empty()))) {
      ClusterChecker.Builder checker = ClusterChecker.on(cluster);
      file.ifPresent(checker::fromSnapshot);
      Optional.ofNullable(key).ifPresent(checker::ageKey);
      Optional.ofNullable(maxAge).ifPresent(checker::maxAge);
      return output.await(checker.build()::check);
    } catch (StepFailedException | TimedOutException e) {
      throw Refusals.refused(e.code(), e.found(), e.next(), e);
    }
  }
}
