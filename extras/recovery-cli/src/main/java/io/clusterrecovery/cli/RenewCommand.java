package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Remedy;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "renew",
    sortOptions = false,
    customSynopsis = "recover renew HOST|SITE.yaml [MASTER,...] [OPTIONS]",
    description = {
      "Renew kubeadm's certificates that have expired or end within 30 days.",
      "Needs no API, and keeps the old files. Shows the plan and asks."
    })
final class RenewCommand extends RemedyCommand {
  @Parameters(
      index = "1..*",
      arity = "0..*",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "Only these masters.")
  List<String> names = List.of();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    return Remedy.renewing(cluster, names.toArray(String[]::new));
  }
}
