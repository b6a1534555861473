package io.clusterrecovery.cli;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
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
    customSynopsis = {
      "recover add HOST|SITE.yaml (MASTER,... | --new=NAME=ADDRESS) [OPTIONS]",
      "       recover add HOST|SITE.yaml --from-machines [OPTIONS]"
    },
    description = "Add masters while etcd has quorum. Shows the plan and asks.")
final class AddCommand extends ChangeCommand {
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

  @Option(
      names = "--from-machines",
      description =
          "On OpenShift, wait for the hosts that the Machine API makes, unless --new gives some.")
  boolean fromMachines;

  @Mixin KeepOption keep = new KeepOption();

  private List<String> found = List.of();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    MasterChange change = keep.applyTo(MasterChange.of(cluster));
    for (String name : names) {
      try {
        cluster.host(name);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "%s. Add any other host with --new %s=ADDRESS".formatted(e.getMessage(), name), e);
      }
      change.add(name);
    }
    if (fromMachines && fresh.isEmpty()) {
      found = awaitMachines(cluster);
      fresh = found;
    }
    RemedyArguments.masters(fresh).forEach(change::add);
    return change.build();
  }

  private List<String> awaitMachines(ClusterDescription cluster) {
    return RunContext.builder()
        .listener(output.progress())
        .build()
        .carryOut(ClusterOperations.of(cluster).newMasters())
        .stream()
        .map(master -> master.name() + "=" + String.join("+", master.addresses()))
        .toList();
  }

  /** A resume adds the hosts that the plan has shown. */
  @Override
  List<String> chosenOptions() {
    return found.stream().map(master -> "--new=" + master).toList();
  }

  @Override
  void correctNewMasters(List<String> masters) {
    fresh = masters;
  }
}
