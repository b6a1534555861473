package io.clusterrecovery.cli;

import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.cli.site.SiteFile;
import io.clusterrecovery.cli.site.SiteMaster;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.SitePlatform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that the operator gives for each recovery. A site file cannot contain them. */
final class RecoveryOptions {
  /** Between the parts of a list. */
  static final String COMMA = "\\s*,\\s*";

  @Parameters(paramLabel = "SITE.yaml", description = "The site file, as 'recover init' writes it.")
  Path site = Path.of("");

  @Option(
      names = "--lost",
      required = true,
      split = COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master that is lost for good. You vouch that it is off.")
  List<String> lost = List.of();

  @Option(
      names = "--survivor",
      paramLabel = "MASTER",
      description = "The master to restore on, if several are left.")
  @Nullable String survivor;

  @Option(
      names = "--new",
      split = COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "NAME=ADDRESS",
      description =
          "A new master that takes part. It takes the DNS record of a lost one, in the same order."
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
        description = "Restore this snapshot. It can be packed.")
    @Nullable Path snapshot;

    @Option(names = "--own-data", description = "Restore the survivor's own data.")
    boolean ownData;

    /**
     * {@return the snapshot, if one is to be restored}
     *
     * @throws IllegalArgumentException if it is a folder; the message names the newest one in it
     */
    Optional<Path> file() {
      Path given = snapshot;
      if (given != null && Files.isDirectory(given)) {
        String[] names = given.toFile().list((folder, name) -> name.contains(".db"));
        throw new IllegalArgumentException(
            Stream.ofNullable(names)
                .flatMap(Stream::of)
                .max(Comparator.naturalOrder())
                .map(
                    name ->
                        "%s is a folder. Give a snapshot in it, such as %s"
                            .formatted(given, given.resolve(name)))
                .orElse("%s is a folder, and has no snapshot in it".formatted(given)));
      }
      return Optional.ofNullable(given);
    }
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
      description = "Refuse if only your word says that a lost master is off.")
  boolean requireWitness;

  @Option(names = "--decided-by", paramLabel = "NAME", description = "Your name, for the report.")
  @Nullable String decidedBy;

  @Option(
      names = "--take-over",
      paramLabel = "OWNER",
      description = "Take the locks of this owner, whose run works no more.")
  @Nullable String takeOver;

  @Option(
      names = "--accept-snapshot-age",
      paramLabel = "TIME",
      description = "Accept an older snapshot, such as 72h. The default is 24h.")
  @Nullable Duration snapshotAge;

  @Option(
      names = "--accept-snapshot-without-checksum",
      description = "Accept a snapshot in which damage cannot be seen.")
  boolean withoutChecksum;

  @Option(
      names = "--accept-member-list-of-snapshot",
      description = "Do not look for members that joined after the snapshot.")
  boolean membersOfSnapshot;

  @Option(
      names = "--accept-unchecked-host",
      split = COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "Another machine answers SSH at the address of this lost master.")
  List<String> unchecked = List.of();

  @Option(
      names = "--last-known-resource-version",
      paramLabel = "NUMBER",
      description = "The highest resource version that you know of this cluster.")
  @Nullable Long lastKnownVersion;

  @Option(names = "--accept-new-peer-url", description = "The survivor has a new address or name.")
  boolean newPeerUrl;

  @Option(
      names = "--disarm-no-space-alarm",
      description = "Disarm etcd's alarm NOSPACE after the restore.")
  boolean disarm;

  @Option(
      names = "--without-safety-snapshots",
      description = "Keep no snapshots of the time before and after the restore.")
  boolean withoutSafety;

  /**
   * {@return the master to restore on}
   *
   * @throws IllegalArgumentException if it is not clear which one that is
   */
  SiteMaster survivor(SiteFile site) {
    lost.forEach(site::master);
    if (survivor != null) {
      if (lost.contains(survivor)) {
        throw new IllegalArgumentException(survivor + " cannot be lost and the survivor");
      }
      return site.master(survivor);
    }
    List<SiteMaster> left =
        site.masters().stream().filter(master -> !lost.contains(master.host().name())).toList();
    if (left.size() != 1) {
      String names = String.join(", ", left.stream().map(master -> master.host().name()).toList());
      throw new IllegalArgumentException(
          left.isEmpty()
              ? "all masters of the site file are lost, so there is none to restore on"
              : "these masters are left: %s. Choose one with --survivor; 'recover survivors' compares them"
                  .formatted(names));
    }
    return left.get(0);
  }

  /**
   * {@return the masters that are neither lost nor the survivor} They are looked at, and stopped.
   */
  List<Master> remaining(SiteFile site) {
    SiteMaster chosen = survivor(site);
    return site.masters().stream()
        .filter(master -> !master.equals(chosen))
        .map(SiteMaster::host)
        .filter(master -> !lost.contains(master.name()))
        .toList();
  }

  /**
   * {@return how the masters run etcd, with the second file of the backup, if it was given}
   *
   * @throws IllegalArgumentException if there is no use for that file
   */
  SitePlatform platform(SiteFile site) {
    Master on = survivor(site).host();
    Path second = staticResources;
    if (second == null) {
      return site.platform().onSite(site.platformSettings(), on);
    }
    if (source.ownData) {
      throw new IllegalArgumentException("--static-resources goes with --snapshot only");
    }
    return site.platform()
        .onSite(site.platformSettings(), on, second)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "a backup of the platform '%s' has one file. Leave out --static-resources"
                        .formatted(site.platform().name())));
  }

  /**
   * {@return the new masters whose addresses are known}
   *
   * @throws IllegalArgumentException if the Machine API is to make others, or cannot; or if a name
   *     or an address is not valid, or is that of a master that stays
   */
  List<Master> fresh(SiteFile site) {
    if (replaceMachines && !fresh.isEmpty()) {
      throw new IllegalArgumentException("give --new or --replace-machines, not both");
    }
    if (replaceMachines && !site.platform().hasMachines()) {
      throw new IllegalArgumentException(
          "masters of the platform '%s' have no Machines to replace. Give new masters with --new"
              .formatted(site.platform().name()));
    }
    List<Master> masters = new ArrayList<>();
    List<Master> staying = new ArrayList<>(remaining(site));
    staying.add(survivor(site).host());
    for (String given : fresh) {
      String[] parts = given.split("=", 2);
      if (parts.length < 2) {
        throw new IllegalArgumentException("--new takes NAME=ADDRESS, not '%s'".formatted(given));
      }
      String[] addresses = parts[1].strip().split("\\s*\\+\\s*", -1);
      Master master = asInSite(Master.of(parts[0].strip(), addresses[0]), site).alsoAt(addresses);
      Stream.concat(staying.stream(), masters.stream())
          .forEach(other -> requireDistinct(master, other));
      masters.add(master);
    }
    return masters;
  }

  /** A master that was rebuilt under its name and address keeps its further addresses. */
  private static Master asInSite(Master master, SiteFile site) {
    return site.masters().stream()
        .map(SiteMaster::host)
        .filter(master::equals)
        .findFirst()
        .orElse(master);
  }

  private static void requireDistinct(Master fresh, Master other) {
    if (fresh.name().equals(other.name()) || fresh.address().equals(other.address())) {
      throw new IllegalArgumentException(
          "the new master %s has the name or the address of %s".formatted(fresh, other));
    }
  }

  /** Sets what concerns the restore. */
  void apply(QuorumRestorerBuilder restorer, SiteFile site) {
    for (String master : unchecked) {
      if (!lost.contains(master)) {
        throw new IllegalArgumentException(
            "--accept-unchecked-host is for a lost master, and %s is not in --lost"
                .formatted(master));
      }
      restorer.acceptUncheckedHost(platform(site).memberName(master));
    }
    if (lastKnownVersion != null) {
      restorer.lastKnownResourceVersion(lastKnownVersion);
    }
    if (source.ownData) {
      restorer.fromOwnData();
    }
    if (snapshotAge != null) {
      restorer.acceptSnapshotAge(snapshotAge);
    }
    when(withoutChecksum, restorer::acceptSnapshotWithoutChecksum);
    when(membersOfSnapshot, restorer::acceptMemberListOfSnapshot);
    when(newPeerUrl, restorer::acceptNewPeerUrl);
    when(disarm, restorer::disarmNoSpaceAlarm);
    when(withoutSafety, restorer::withoutSafetySnapshots);
  }

  /** Sets what concerns the run. */
  void apply(Runbook.Builder book) {
    if (decidedBy != null) {
      book.decidedBy(decidedBy);
    }
    if (takeOver != null) {
      book.takeOver(takeOver);
    }
  }

  private static void when(boolean wanted, Runnable setter) {
    if (wanted) {
      setter.run();
    }
  }
}
