package io.clusterrecovery.cli;

import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace",
    sortOptions = false,
    customSynopsis = "recover replace HOST|SITE.yaml MASTER,... [OPTIONS]",
    description = {
      "Replace masters while etcd has quorum. Shows the plan and asks.",
      "Without --new or --replace-machines, the same host joins again with empty data."
    })
final class ReplaceCommand extends ChangeCommand {
  @Parameters(
      index = "1..*",
      arity = "1..*",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master to replace.")
  List<String> names = List.of();

  @Option(
      names = "--new",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = RemedyArguments.NEW,
      description =
          "A newly installed host. It takes the place of the master with its name or address, or else of the next one in order."
              + RemedyArguments.FURTHER)
  List<String> fresh = List.of();

  @Option(
      names = "--replace-machines",
      description = "On OpenShift, let the Machine API make the new masters.")
  boolean replaceMachines;

  @Mixin KeepOption keep = new KeepOption();

  @Override
  Remedy remedy(ClusterDescription cluster) {
    MasterChange change = keep.applyTo(MasterChange.of(cluster));
    if (replaceMachines) {
      if (!fresh.isEmpty()) {
        throw new IllegalArgumentException("give --new or --replace-machines, not both");
      }
      names.forEach(change::replaceMachine);
      return change.build();
    }
    Map<String, Master> successors =
        successors(
            names.stream().map(name -> cluster.host(name).master()).toList(),
            RemedyArguments.masters(fresh));
    for (String name : names) {
      Optional.ofNullable(successors.get(name))
          .ifPresentOrElse(master -> change.replace(name, master), () -> change.replace(name));
    }
    return change.build();
  }

  /** {@return the new master for each old one that gets one, by the old one's name} */
  static Map<String, Master> successors(List<Master> old, List<Master> fresh) {
    if (fresh.size() > old.size()) {
      throw new IllegalArgumentException(
          "there are more new masters than masters to replace; add the others with 'recover add'");
    }
    Map<String, Master> successors = new HashMap<>();
    List<BiPredicate<Master, Master>> matches =
        List.of(
            (one, other) -> one.name().equals(other.name()),
            (one, other) -> MasterIdentity.isSameHost(one, other),
            (one, other) -> true);
    List<Master> left = new ArrayList<>(fresh);
    for (BiPredicate<Master, Master> match : matches) {
      for (Master place : old) {
        left.stream()
            .filter(master -> !successors.containsKey(place.name()) && match.test(place, master))
            .findFirst()
            .ifPresent(master -> {
              successors.put(place.name(), master);
              left.remove(master);
            });
      }
    }
    return successors;
  }

  @Override
  void correctNewMasters(List<String> masters) {
    fresh = masters;
  }
}
