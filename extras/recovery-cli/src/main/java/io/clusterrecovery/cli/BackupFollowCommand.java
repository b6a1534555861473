package io.clusterrecovery.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.Event;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.BackupFollower;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.RestorePoint;
import io.clusterrecovery.site.ClusterReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "follow",
    sortOptions = false,
    description = {
      "Save etcd's changes beside the newest backup, until you stop this command.",
      "A restore then loses seconds, and --at selects an earlier moment. Takes a full backup when it needs one, and goes on after failures."
    })
final class BackupFollowCommand extends BackupSubcommand {
  @Option(
      names = "--every",
      paramLabel = "TIME",
      description = "How often changes are saved, from 1s to 60s. The default is 5s.")
  @Nullable Duration period;

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description = "Write the time of the last saved change there, in Prometheus's text format.")
  @Nullable Path metrics;

  @Mixin SshOptions ssh = new SshOptions();

  @Mixin ScopeOptions scope = ssh.scope;

  private boolean metricsFail;

  @Override
  ClusterReader reader() {
    return ssh.reader();
  }

  @Override
  int call(ClusterBackups backups) {
    BackupFollower.Builder follower = backups.follower().onStatus(this::export);
    Optional.ofNullable(period).ifPresent(follower::every);
    ConsoleProgress progress = output.progress();
    follower.build().follow(RunContext.builder().listener(event -> show(event, progress)).build());
    return Interruption.INTERRUPTED;
  }

  /** The follower's own lines belong to no step. Of a full backup, its warnings matter. */
  private void show(Event event, ConsoleProgress progress) {
    if (event instanceof Event.Line line && line.step().isEmpty()) {
      PrintWriter screen = output.json ? output.err() : output.out();
      screen.println(
          line.at().truncatedTo(ChronoUnit.SECONDS) + " " + output.words().apply(line.text()));
    } else if (event instanceof Event.Planned planned && planned.plan().refusals().isEmpty()) {
      progress.on(event);
    }
  }

  /** A signal is this command's usual end. */
  @Override
  void tellInterrupted() {
    output.err().println("Stopped. The next follower goes on from the last saved point.");
  }

  /** Changes matter more than metrics, and the alert notices old ones. */
  private void export(BackupFollower.Status status) {
    if (output.json) {
      output
          .out()
          .println(
              new ObjectMapper()
                  .createObjectNode()
                  .put("backup", status.saved().map(RestorePoint::backup).orElse(null))
                  .put("time", status.saved().map(point -> point.time().toString()).orElse(null))
                  .put("revision", status.saved().map(RestorePoint::revision).orElse(null))
                  .putPOJO("problem", status.problem().orElse(null)));
      output.out().flush();
    }
    try {
      Optional.ofNullable(metrics).ifPresent(file -> MetricsFile.write(file, status.toMetrics()));
      metricsFail = false;
    } catch (RefusedException e) {
      if (!metricsFail) {
        output.err().println(e.found() + " " + e.next());
      }
      metricsFail = true;
    }
  }
}
