package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "remove",
    sortOptions = false,
    customSynopsis = "recover remove HOST|SITE.yaml MASTER,... [OPTIONS]",
    description = {
      "Remove masters while etcd has quorum. Shows the plan and asks.",
      "Stops their etcd and API server for good. Their data stays on their hosts."
    })
final class RemoveCommand extends RemedyCommand {
  @Parameters(
      index = "1..*",
      arity = "1..*",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master to remove.")
  List<String> names = List.of();

  @Mixin KeepOption keep = new KeepOption();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    MasterChange change = keep.applyTo(MasterChange.of(cluster));
    names.forEach(change::remove);
    return change.build();
  }
}
