package io.clusterrecovery.cli;

import io.clusterrecovery.Master;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Remedy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a restore after lost quorum. A site file cannot contain them. */
final class RecoveryOptions {
  @Option(
      names = "--lost",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master that is lost for good. You vouch that it is off.")
  List<String> lost = List.of();

  @Option(
      names = "--new",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "NAME=ADDRESS",
      description =
          "A new master that takes part. It takes the DNS record of a lost one, in the same order."
              + " If all masters are lost, a backup is restored on the first."
              + " With kubeadm, also the new address of a master that is not lost."
              + " Add further addresses and names of its certificate with '+'.")
  List<String> fresh = List.of();

  @Option(
      names = "--replace-machines",
      description = {
        "Let OpenShift's Machine API make the new masters.",
        "It deletes the Machines of lost masters, with their disks."
      })
  boolean replaceMachines;

  @ArgGroup(multiplicity = "1")
  Source source = new Source();

  /** Where the data comes from. */
  static final class Source {
    @Option(
        names = "--snapshot",
        paramLabel = "FILE",
        description =
            "Restore this snapshot, which can be packed; or this backup, by its path or its name in the store.")
    @Nullable Path snapshot;

    @Option(
        names = "--own-data",
        description = "Restore the survivor's own data: its database and its log.")
    boolean ownData;

    @Option(
        names = "--database-copy",
        description =
            "Restore a copy of the survivor's database, if its log cannot be used. The plan counts the writes that this leaves out.")
    boolean databaseCopy;

    @Option(
        names = "--free-space",
        description = "Restore nothing, and end etcd's alarm NOSPACE: compact, defragment, disarm.")
    boolean freeSpace;
  }

  @Option(
      names = "--static-resources",
      paramLabel = "FILE",
      description = {
        "On OpenShift 4, the second file of the backup:",
        "static_kuberesources_DATE.tar.gz. Needed if it is not beside the snapshot."
      })
  @Nullable Path staticResources;

  @Option(
      names = "--require-witness",
      description = "Refuse unless a witness confirms that each lost master is off.")
  boolean requireWitness;

  @Option(
      names = "--accept-unchecked-host",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "Another machine answers SSH at the address of this lost master.")
  List<String> unchecked = List.of();

  @Option(names = "--accept-new-peer-url", description = "The survivor has a new address or name.")
  boolean newPeerUrl;

  @Spec CommandSpec own = CommandSpec.create();

  @Spec(Spec.Target.MIXEE)
  CommandSpec command = CommandSpec.create();

  @Mixin RestoreOptions restore = new RestoreOptions();

  Optional<Path> snapshot() {
    return RemedyArguments.snapshot(source.snapshot);
  }

  /**
   * {@return the remedy that these options ask for}
   *
   * @param adjust changes a restore before it is built
   */
  Remedy remedy(ClusterDescription cluster, UnaryOperator<ClusterRestore> adjust) {
    if (!source.freeSpace) {
      return adjust.apply(of(cluster)).build();
    }
    List<String> unused =
        own.options().stream()
            .filter(command.commandLine().getParseResult()::hasMatchedOption)
            .map(OptionSpec::longestName)
            .filter(name -> !name.equals("--free-space"))
            .toList();
    if (!unused.isEmpty()) {
      throw new IllegalArgumentException(
          "--free-space restores nothing, and works on all members that serve. Leave out "
              + String.join(", ", unused));
    }
    return Remedy.freeingSpace(cluster);
  }

  /**
   * {@return the restore that these options ask for}
   *
   * @throws IllegalArgumentException if options and cluster do not fit
   */
  ClusterRestore of(ClusterDescription cluster) {
    ClusterRestore restoring =
        restore.keep.applyTo(ClusterRestore.of(cluster)).lost(lost.toArray(String[]::new));
    restoring.former(restore.former.toArray(String[]::new));
    Optional.ofNullable(restore.survivor).ifPresent(restoring::survivor);
    restoring.masters(RemedyArguments.masters(fresh).toArray(Master[]::new));
    if (staticResources != null) {
      if (source.snapshot == null) {
        throw new IllegalArgumentException("--static-resources goes with --snapshot only");
      }
      restoring.staticResources(staticResources);
    }
    for (String master : unchecked) {
      if (!lost.contains(master) && !restore.former.contains(master)) {
        throw new IllegalArgumentException(
            "--accept-unchecked-host is for a lost master, and %s is not in --lost"
                .formatted(master));
      }
      restoring.acceptUncheckedHost(master);
    }
    RestoreOptions.when(replaceMachines, restoring::replacingMachines);
    RestoreOptions.when(requireWitness, restoring::requireWitness);
    RestoreOptions.when(newPeerUrl, restoring::acceptNewPeerUrl);
    return restore
        .backup
        .from(snapshot(), restoring, cluster)
        .restoring(restore::apply)
        .restoring(restorer -> {
          RestoreOptions.when(source.ownData, restorer::fromOwnData);
          RestoreOptions.when(source.databaseCopy, restorer::fromDatabaseCopy);
        });
  }
}
