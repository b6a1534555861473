package io.clusterrecovery.cli;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.HistoryCheck;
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
    String survivor = options.survivor;
    if (survivor == null) {
      List<ClusterHost> members =
          cluster.hosts().stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList();
      // A stored run without a survivor is one of cc16eef2, which took the first member.
      survivor =
          (resumed ? members.get(0) : serving(cluster, members).orElse(members.get(0))).name();
      chosen = List.of("--survivor=" + survivor);
    }
    return options
        .backup
        .from(snapshot(), options.keep.applyTo(ClusterRestore.of(cluster)), cluster)
        .survivor(survivor)
        .restoring(options::apply)
        .restoring(QuorumRestorerBuilder::rewind)
        .build();
  }

  /** Prefers a member with quorum: its etcd can start, and its peers reach it. */
  private Optional<ClusterHost> serving(ClusterDescription cluster, List<ClusterHost> members) {
    HistoryCheck.Builder check =
        HistoryCheck.by(
            cluster.platform().method(cluster.settings().section(cluster.platform().name())));
    try {
      for (ClusterHost host : members) {
        check.staying(host.member(), cluster.connect(host.name()), () -> cluster.etcd(host.name()));
        if (host.name().equals(options.keep.master) || host.member().equals(options.keep.master)) {
          check.keepClusterOf(host.member());
        }
      }
      return check.build().check().stream()
          .flatMap(name -> members.stream().filter(host -> host.member().equals(name)))
          .findFirst();
    } catch (RefusedException e) {
      // The rewind's plan looks at the same hosts, and gives its own reasons.
      return Optional.empty();
    }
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
