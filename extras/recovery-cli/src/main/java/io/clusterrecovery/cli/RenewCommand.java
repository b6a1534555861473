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
      "Renew expired certificates. Shows the plan and asks.",
      "kubeadm: also those that end within 30 days. Needs no API; keeps the old files.",
      "OpenShift 4.12 and later: readmits masters and workers after a long shutdown."
    })
final class RenewCommand extends RemedyCommand {
  @Parameters(
      index = "1..*",
      arity = "0..*",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "Only these masters; on OpenShift, any nodes.")
  List<String> names = List.of();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    return Remedy.renewing(cluster, names.toArray(String[]::new));
  }
}
