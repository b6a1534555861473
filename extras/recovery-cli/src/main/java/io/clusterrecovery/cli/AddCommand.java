package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "add",
    sortOptions = false,
    customSynopsis = "recover add HOST|SITE.yaml (MASTER,... | --new=NAME=ADDRESS) [OPTIONS]",
    description = "Add masters while etcd has quorum. Shows the plan and asks.")
final class AddCommand extends RemedyCommand {
  @Parameters(
      index = "1..*",
      arity = "0..*",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master of the site that has etcd set up, and is no voter.")
  List<String> names = List.of();

  @Option(
      names = "--new",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = RemedyArguments.NEW,
      description = "A newly installed host." + RemedyArguments.FURTHER)
  List<String> fresh = List.of();

  @Mixin KeepOption keep = new KeepOption();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    MasterChange change = keep.applyTo(MasterChange.of(cluster));
    for (String name : names) {
      if (cluster.hosts().stream().noneMatch(host -> host.name().equals(name))) {
        throw new IllegalArgumentException(
            "the site has no master '%s'. Add any other host with --new %<s=ADDRESS"
                .formatted(name));
      }
      change.add(name);
    }
    RemedyArguments.masters(fresh).forEach(change::add);
    return change.build();
  }

  @Override
  void correctNewMasters(List<String> masters) {
    fresh = masters;
  }
}
