package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Remedy;
import java.nio.file.Path;
import java.util.List;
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

  private boolean resumed;
  private List<String> chosen = List.of();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    ClusterRestore restore = options.keep.applyTo(ClusterRestore.of(cluster));
    String survivor = options.survivor;
    if (survivor == null) {
      ClusterHost first =
          cluster.hosts().stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList().get(0);
      // A stored run without a survivor is one of cc16eef2, which took the first member.
      survivor = (resumed ? first : restore.findRewindSurvivor().orElse(first)).name();
      chosen = List.of("--survivor=" + survivor);
    }
    return options
        .backup
        .from(snapshot(), restore, cluster)
        .survivor(survivor)
        .restoring(restorer -> restorer.lost(options.former.toArray(String[]::new)))
        .restoring(options::apply)
        .restoring(QuorumRestorerBuilder::rewind)
        .build();
  }

  @Override
  List<String> chosenOptions() {
    return chosen;
  }

  @Override
  void resumeAs(StoredRun stored) {
    resumed = true;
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
