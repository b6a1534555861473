package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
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
      "                   [--lost=MASTER,...] [--new=NAME=ADDRESS]... [OPTIONS]",
      "       recover run HOST|SITE.yaml --free-space [OPTIONS]"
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
    return options.remedy(cluster, restore -> rejoining ? restore : restore.withoutRejoin());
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
    return Optional.of(options.restore).filter(_ -> !options.source.freeSpace);
  }

  @Override
  List<String> lost() {
    return options.lost;
  }
}
