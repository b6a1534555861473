package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Remedy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "run",
    aliases = "restore",
    sortOptions = false,
    customSynopsis = {
      "recover run HOST|SITE.yaml",
      "                   (--own-data | --snapshot=FILE | --database-copy)",
      "                   [--lost=MASTER,...] [--new=NAME=ADDRESS]... [OPTIONS]"
    },
    description = {
      "Restore etcd's quorum, and recover the control plane. Shows the plan and asks before it changes anything.",
      "Masters that are not lost join again with empty data."
    })
final class RunCommand extends RemedyCommand {
  @Mixin RecoveryOptions options = new RecoveryOptions();

  private boolean rejoining = true;

  @Override
  Remedy remedy(ClusterDescription cluster) {
    ClusterRestore restore = options.of(cluster);
    return (rejoining ? restore : restore.withoutRejoin()).build();
  }

  @Override
  Optional<Path> snapshot() {
    return options.snapshot();
  }

  @Override
  boolean holdsControllers() {
    return options.restore.hold;
  }

  @Override
  void correctNewMasters(List<String> masters) {
    options.fresh = masters;
  }

  @Override
  void resumeAs(StoredRun stored) throws IOException {
    rejoining = stored.letsMastersRejoin();
  }

  @Override
  Optional<RestoreOptions> restoreOptions() {
    return Optional.of(options.restore);
  }

  @Override
  List<String> lost() {
    return options.lost;
  }
}
