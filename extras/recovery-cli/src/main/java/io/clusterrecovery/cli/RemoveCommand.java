package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "remove",
    sortOptions = false,
    customSynopsis = "recover remove HOST|SITE.yaml MASTER,... [OPTIONS]",
    description = {
      "Remove masters while etcd has quorum. Shows the plan and asks.",
      "Stops their etcd and API server for good. Their data stays on their hosts."
    })
final class RemoveCommand extends ChangeCommand {
  @Parameters(
      index = "1..*",
      arity = "1..*",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master to remove.")
  List<String> names = List.of();

  @Option(
      names = "--discard",
      description =
          "These masters run an empty cluster, or another one than that of --keep-cluster-of. Stop it, and move its data aside. Needs no quorum.")
  boolean discard;

  @Mixin KeepOption keep = new KeepOption();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    if (discard) {
      return Remedy.discarding(cluster, names, Optional.ofNullable(keep.master), snapshot());
    }
    MasterChange change = keep.applyTo(MasterChange.of(cluster));
    names.forEach(change::remove);
    return change.build();
  }
}
