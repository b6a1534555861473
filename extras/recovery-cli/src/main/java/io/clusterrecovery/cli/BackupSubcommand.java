package io.clusterrecovery.cli;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.cli.platform.CliPlatforms;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import java.nio.file.Path;
import java.util.concurrent.Callable;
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
    return CliPlatforms.reader();
  }

  @Override
  public final Integer call() {
    try (ClusterDescription cluster = reader().read(site)) {
      return call(ClusterBackups.of(cluster));
    }
  }

  /** {@return a run that shows its progress} */
  RunContext run() {
    return RunContext.builder().listener(output.progress()).build();
  }

  /** A backup in JSON. */
  record Json(
      String name,
      String time,
      long revision,
      long bytes,
      boolean stale,
      String state,
      @Nullable Refusal problem) {
    static Json of(Backup backup) {
      return new Json(
          backup.name(),
          backup.time().toString(),
          backup.revision(),
          backup.length(),
          backup.stale(),
          backup.state(),
          backup.problem().orElse(null));
    }
  }
}
