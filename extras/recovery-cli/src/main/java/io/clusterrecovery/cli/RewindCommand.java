package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Remedy;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "rewind",
    sortOptions = false,
    customSynopsis = "recover rewind HOST|SITE.yaml --snapshot=FILE [OPTIONS]",
    description = {
      "Take a living cluster back to a snapshot. This loses all later changes.",
      "Saves a snapshot first, and must reach every member. Shows the plan and asks."
    })
final class RewindCommand extends RemedyCommand {
  @Option(
      names = "--snapshot",
      required = true,
      paramLabel = "FILE",
      description = "The snapshot or the backup to go back to.")
  Path file = Path.of("");

  @Mixin RestoreOptions options = new RestoreOptions();

  /** Any member will do, since all of their data is replaced. */
  @Override
  Remedy remedy(ClusterDescription cluster) {
    String first =
        cluster.hosts().stream()
            .filter(host -> host.runs(ClusterHost.Role.ETCD))
            .findFirst()
            .orElseThrow()
            .name();
    return options
        .backup
        .from(snapshot(), ClusterRestore.of(cluster), cluster)
        .survivor(Objects.requireNonNullElse(options.survivor, first))
        .restoring(options::apply)
        .restoring(QuorumRestorerBuilder::rewind)
        .build();
  }

  @Override
  Optional<Path> snapshot() {
    return RemedyArguments.snapshot(file);
  }

  @Override
  boolean holdsControllers() {
    return options.hold;
  }

  @Override
  Optional<RestoreOptions> restoreOptions() {
    return Optional.of(options);
  }
}
