package io.clusterrecovery.cli;

import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.Event;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.RestorePoint;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command on the backups of a site file. */
abstract class BackupSubcommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "SITE.yaml",
      description = "A site file with a section 'backup'.")
  Path site = Path.of("");

  @Mixin Output output = new Output();

  /** {@return the exit status} */
  abstract int call(ClusterBackups backups);

  /** {@return how hosts are reached} */
  ClusterReader reader() {
    return ClusterDescription.reader();
  }

  @Override
  public final Integer call() {
    if (ClusterBackups.isBackup(site)) {
      throw new IllegalArgumentException(
          "give the site file first, and the backup after it. If the site file is lost, see docs/backup-restore.md");
    }
    return Interruption.cleaningUp(
        this::tellInterrupted,
        () -> {
          try (ClusterDescription cluster = reader().read(site)) {
            return call(ClusterBackups.of(cluster));
          }
        });
  }

  void tellInterrupted() {
    output.err().println("Interrupted. 'recover backup list' shows what the store has.");
    output.printFailure(Failure.INTERRUPTED);
  }

  /**
   * {@return a run that shows its progress} Refusals are left to the end of the command, which
   * prints them.
   *
   * @param printed plans whose warnings are on the screen already
   */
  RunContext run(Plan... printed) {
    ConsoleProgress progress = output.progress();
    Stream.of(printed).forEach(progress::skipWarningsOf);
    return RunContext.builder()
        .listener(event -> {
          if (!(event instanceof Event.Planned planned) || planned.plan().refusals().isEmpty()) {
            progress.on(event);
          }
        })
        .build();
  }

  /** A backup in JSON. */
  record Json(
      String name,
      String time,
      long revision,
      long bytes,
      boolean stale,
      int gaps,
      String state,
      @Nullable Refusal problem) {
    static Json of(Backup backup) {
      return new Json(
          backup.name(),
          backup.time().toString(),
          backup.revision(),
          backup.length(),
          backup.stale(),
          backup.gaps(),
          backup.state(),
          backup.problem().orElse(null));
    }
  }

  /** A point in JSON. */
  record PointJson(String time, long revision, @Nullable Refusal gap) {
    static PointJson of(RestorePoint point) {
      return new PointJson(point.time().toString(), point.revision(), point.gap().orElse(null));
    }
  }
}
