package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.shared.SnapshotArchive;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes remedies, and commands for a person, of the advice of one diagnosis.
 *
 * @param lost the hosts that the caller has called lost
 * @param backup the newest one in the site's store
 * @param undescribed the masters that only Kubernetes knows, and those that have moved, at their
 *     new addresses
 */
public record AdviceRemedies(
    Cluster cluster,
    Optional<Path> snapshot,
    List<String> lost,
    Optional<BackupFinder.Found> backup,
    List<Master> undescribed) {
  private static final Duration USUAL_AGE = Duration.ofHours(23);

  private static final String NEW_PEER_URL = "--accept-new-peer-url";

  /** The start of a command with arguments that a sentence quotes, and that logs in to hosts. */
  private static final Pattern QUOTED_COMMAND = Pattern.compile("'recover (init|diagnose|add) ");

  /** The overrides that a restore needs. A copy of the database takes only the new name. */
  record Accepted(
      boolean memberList, boolean withoutChecksum, OptionalLong days, boolean newName) {}

  /**
   * {@return the remedy; empty also for an advice to end a run, which {@link Remedy} has itself}
   */
  public Optional<Remedy> remedy(Prescription way, EtcdDiagnosis found) {
    Advice advice = way.advice();
    if (advice.needs() == Advice.Need.HOST || advice.needs() == Advice.Need.SNAPSHOT) {
      return Optional.empty();
    }
    return switch (advice.action()) {
      case RENEW ->
          Optional.of(
              Remedy.renewing(cluster.description(), advice.hosts().toArray(String[]::new)));
      case FREE_SPACE -> Optional.of(Remedy.freeingSpace(cluster.description()));
      case ADD, REPLACE, REMOVE -> Optional.of(change(way, found));
      case RESTORE_OWN_DATA ->
          Optional.of(
              build(restore(advice, QuorumRestorerBuilder::fromOwnData), accepted(advice, found)));
      case RESTORE_DATABASE_COPY ->
          Optional.of(
              build(
                  restore(advice, QuorumRestorerBuilder::fromDatabaseCopy),
                  accepted(advice, found)));
      case RESTORE_SNAPSHOT -> Optional.of(restoreSnapshot(advice, accepted(advice, found)));
      case DISCARD ->
          Optional.of(
              Remedy.discarding(cluster.description(), advice.hosts(), kept(way, found), snapshot));
      case CURE, START, WAIT, SWITCH_ON, RESUME, ABANDON, ROLL_BACK, RELEASE_CONTROLLERS ->
          Optional.empty();
    };
  }

  /** {@return a member of the cluster that a person keeps by following the advice} */
  static Optional<String> kept(Prescription way, EtcdDiagnosis found) {
    Advice advice = way.advice();
    if (advice.action() == Advice.Action.DISCARD) {
      return way.kept();
    }
    if (advice.needs() != Advice.Need.CHOICE || found.situation() == Situation.MEMBERS_DISAGREE) {
      return Optional.empty();
    }
    return found.members().stream()
        .filter(member -> !advice.hosts().contains(member.name()))
        .filter(member -> member.etcd() == MemberHealth.Etcd.SERVING)
        .map(MemberHealth::name)
        .findFirst();
  }

  Master master(String name) {
    return undescribed.stream()
        .filter(master -> master.name().equals(name))
        .findFirst()
        .orElseGet(() -> cluster.host(name).master());
  }

  private Remedy change(Prescription way, EtcdDiagnosis found) {
    Advice advice = way.advice();
    MasterChange change = MasterChange.of(cluster.description());
    kept(way, found).ifPresent(change::keepClusterOf);
    advice.lost().forEach(change::remove);
    for (String name : advice.hosts()) {
      Optional<Master> fresh =
          advice.reinstalled().contains(name) ? Optional.of(master(name)) : Optional.empty();
      switch (advice.action()) {
        case ADD -> fresh.ifPresentOrElse(change::add, () -> change.add(name));
        case REPLACE ->
            fresh.ifPresentOrElse(
                master -> change.replace(name, master), () -> change.replace(name));
        default -> change.remove(name);
      }
    }
    return change.build();
  }

  private Remedy restoreSnapshot(Advice advice, Accepted accepted) {
    ClusterRestore restore =
        restore(advice, restorer -> accept(restorer, accepted))
            .fromSnapshot(snapshot.orElseThrow());
    return build(restore, accepted);
  }

  private static Remedy build(ClusterRestore restore, Accepted accepted) {
    return (accepted.newName() ? restore.acceptNewPeerUrl() : restore).build();
  }

  private ClusterRestore restore(Advice advice, Consumer<QuorumRestorerBuilder> source) {
    return ClusterRestore.of(cluster.description())
        .survivor(advice.hosts().get(0))
        .lost(gone(advice).toArray(String[]::new))
        .masters(joining(advice).stream().map(name -> master(name)).toArray(Master[]::new))
        .restoring(source)
        .former(advice.former().toArray(String[]::new));
  }

  /** {@return the hosts that an advice gives as new} A restore also takes all that have moved. */
  List<String> joining(Advice advice) {
    boolean changes =
        advice.action() == Advice.Action.ADD || advice.action() == Advice.Action.REPLACE;
    return changes
        ? advice.reinstalled()
        : Stream.concat(advice.reinstalled().stream(), undescribed.stream().map(Master::name))
            .toList();
  }

  /**
   * {@return whether the host to restore on has no data, and the snapshot lacks its name or
   * address} Beside hosts with data, a name that it lacks is that of a member that joined later.
   */
  private boolean isNewTo(Snapshot file, Advice advice, EtcdDiagnosis found) {
    List<String> withData =
        found.members().stream()
            .filter(member -> member.revision().isPresent())
            .map(MemberHealth::name)
            .toList();
    return advice.hosts().stream()
        .filter(name -> !advice.reinstalled().contains(name) && !withData.contains(name))
        .map(cluster::host)
        .filter(host ->
            withData.isEmpty()
                || file.members().stream()
                    .anyMatch(one -> one.name().equals(cluster.memberOf(host))))
        .anyMatch(host ->
            file.members().stream()
                .noneMatch(one ->
                    (!one.started() || one.name().equals(cluster.memberOf(host)))
                        && one.peerUrls()
                            .contains(cluster.connections().peerUrl(host, host.master()))));
  }

  /** {@return whether the restore must accept a new address that the description has too} */
  private boolean hasMoved(Advice advice, EtcdDiagnosis found) {
    return found.causes().stream()
        .filter(cause -> cause.kind() == Cause.Kind.NEW_ADDRESS)
        .map(Cause::host)
        .filter(host -> !joining(advice).contains(host))
        .anyMatch(host ->
            advice.hosts().contains(host) || advice.action() != Advice.Action.RESTORE_SNAPSHOT);
  }

  /** A reinstalled host takes its own place, so it comes first. */
  static List<String> gone(Advice advice) {
    return Stream.concat(advice.reinstalled().stream(), advice.lost().stream()).toList();
  }

  private static void accept(QuorumRestorerBuilder restorer, Accepted accepted) {
    accepted.days().ifPresent(days -> restorer.acceptSnapshotAge(Duration.ofDays(days)));
    if (accepted.memberList()) {
      restorer.acceptMemberListOfSnapshot();
    }
    if (accepted.withoutChecksum()) {
      restorer.acceptSnapshotWithoutChecksum();
    }
  }

  Accepted accepted(Advice advice, EtcdDiagnosis found) {
    Optional<Snapshot> given =
        advice.needs() != Advice.Need.SNAPSHOT ? found.snapshot() : Optional.empty();
    Optional<Duration> age =
        given
            .flatMap(file -> file.contents().kubernetes().newest())
            .or(() -> given.isEmpty() ? backup.map(BackupFinder.Found::time) : Optional.empty())
            .map(at -> Duration.between(at, Instant.now()))
            .filter(time -> time.compareTo(USUAL_AGE) > 0);
    return new Accepted(
        found.members().stream()
            .anyMatch(
                member -> advice.hosts().contains(member.name()) && member.revision().isEmpty()),
        given.filter(file -> file.checksum() == Snapshot.Checksum.ABSENT).isPresent(),
        age.stream().mapToLong(time -> time.plusHours(1).toDays() + 1).findFirst(),
        given.filter(file -> isNewTo(file, advice, found)).isPresent() || hasMoved(advice, found));
  }

  /**
   * {@return a sentence whose quoted commands reach the hosts as the diagnosis did} The options
   * come first, because an argument in quotes hides where the command ends.
   */
  public String withAccessOptions(String sentence) {
    String options =
        cluster.connections().options().stream()
            .map(word -> Quoting.ifNeeded(word) + " ")
            .collect(Collectors.joining());
    return QUOTED_COMMAND.matcher(sentence).replaceAll("$0" + Matcher.quoteReplacement(options));
  }

  /** {@return the commands that follow the advice, each as its words for a shell} */
  public List<List<String>> commands(Prescription way, EtcdDiagnosis found) {
    Advice advice = way.advice();
    String hosts = String.join(",", advice.hosts());
    boolean needsHost = advice.needs() == Advice.Need.HOST;
    List<String> fresh =
        needsHost
            ? advice.hosts().stream().flatMap(any -> Stream.of("--new", "NAME=ADDRESS")).toList()
            : fresh(advice);
    List<String> options = new ArrayList<>(fresh);
    kept(way, found).ifPresent(name -> options.addAll(List.of(Prescription.KEEP, name)));
    if (restsOnSnapshot(way, found)) {
      snapshot.ifPresent(file -> options.addAll(naming("--compare-with", file)));
    }
    List<String> same =
        advice.hosts().stream()
            .filter(name -> !needsHost && !advice.reinstalled().contains(name))
            .toList();
    return switch (advice.action()) {
      case RENEW ->
          recover(
              "renew",
              hosts.isEmpty() || advice.hosts().size() == cluster.hosts().size()
                  ? List.of()
                  : List.of(hosts),
              List.of());
      case ADD ->
          recover("add", same.isEmpty() ? List.of() : List.of(String.join(",", same)), options);
      case REPLACE ->
          Stream.concat(
                  advice.lost().isEmpty()
                      ? Stream.empty()
                      : recover("remove", List.of(String.join(",", advice.lost())), List.of())
                          .stream(),
                  recover("replace", List.of(hosts), options).stream())
              .toList();
      case RESUME ->
          advice.commands().stream()
              .map(command -> command.words().stream().map(Quoting::ifNeeded).toList())
              .toList();
      case ABANDON, ROLL_BACK, RELEASE_CONTROLLERS ->
          recover(
              "rollback",
              way.run().orElseThrow(),
              Prescription.optionsOf(way.action()),
              List.of("--site", cluster.source()));
      case FREE_SPACE -> recover("run", List.of("--free-space"), List.of());
      case REMOVE -> recover("remove", List.of(hosts), List.of());
      case RESTORE_OWN_DATA, RESTORE_DATABASE_COPY -> {
        String source =
            advice.action() == Advice.Action.RESTORE_OWN_DATA ? "--own-data" : "--database-copy";
        yield recover(
            "run",
            accepted(advice, found).newName() ? List.of(source, NEW_PEER_URL) : List.of(source),
            restoreOptions(advice));
      }

      case RESTORE_SNAPSHOT ->
          Stream.concat(
                  unpackKeys(advice).stream(),
                  recover(
                      "run",
                      snapshotOptions(advice, accepted(advice, found)),
                      restoreOptions(advice))
                      .stream())
              .toList();
      case DISCARD -> recover("remove", List.of(hosts, "--discard"), options);
      case CURE, START, WAIT, SWITCH_ON -> advice.commands().stream().map(this::spell).toList();
    };
  }

  /** An empty host needs the cluster's keys, which an archive of a master's folders may have. */
  private Optional<List<String>> unpackKeys(Advice advice) {
    return fileFor(advice)
        .filter(file ->
            advice.reinstalled().containsAll(advice.hosts())
                && PrivateFolder.origin(file).equals(file.toString()))
        .flatMap(file ->
            SnapshotArchive.findUnpackingOfKeys(file)
                .map(words ->
                    Stream.concat(
                            onHost(new HostCommand(advice.hosts().getFirst(), words)).stream(),
                            Stream.of("<", Quoting.ifNeeded(file.toString())))
                        .toList()));
  }

  /** A command of {@code recover} runs on this machine. */
  private List<String> spell(HostCommand command) {
    List<String> words = command.words();
    if (!words.get(0).equals("recover")) {
      return onHost(command);
    }
    List<String> file =
        snapshot
            .map(path ->
                naming(words.get(1).equals("diagnose") ? "--snapshot" : "--compare-with", path))
            .orElse(List.of());
    return recover(words.get(1), words.subList(2, words.size()), file).get(0);
  }

  /**
   * {@return whether a command needs the snapshot to see what the diagnosis has seen} A discovery
   * takes the masters from it if its first host has no member list, or is alone in it.
   */
  private boolean restsOnSnapshot(Prescription way, EtcdDiagnosis found) {
    if (way.action() == Advice.Action.DISCARD && kept(way, found).isEmpty()) {
      return true;
    }
    return cluster.connections().isDiscovered()
        && (Set.of(Situation.TWO_CLUSTERS, Situation.EMPTY_CLUSTER).contains(found.situation())
            || found.members().stream()
                .anyMatch(member ->
                    member.revision().isEmpty()
                        && cluster.connections().isStartOfDiscovery(master(member.name()))));
  }

  private List<String> fresh(Advice advice) {
    return joining(advice).stream()
        .flatMap(name -> Stream.of("--new", name + "=" + master(name).address()))
        .toList();
  }

  private List<String> restoreOptions(Advice advice) {
    List<String> options = new ArrayList<>();
    if (cluster.etcdHosts().size() - gone(advice).size() > 1) {
      options.addAll(List.of("--survivor", advice.hosts().get(0)));
    }
    if (!gone(advice).isEmpty()) {
      options.addAll(List.of("--lost", String.join(",", gone(advice))));
    }
    if (!advice.former().isEmpty()) {
      options.addAll(List.of("--former", String.join(",", advice.former())));
    }
    options.addAll(fresh(advice));
    if (advice.hosts().isEmpty()) {
      advice.lost().forEach(any -> options.addAll(List.of("--new", "NAME=ADDRESS")));
    }
    return options;
  }

  /** {@return the given snapshot, if the advice can use it} */
  Optional<Path> fileFor(Advice advice) {
    return advice.needs() != Advice.Need.SNAPSHOT && !advice.hosts().isEmpty()
        ? snapshot
        : Optional.empty();
  }

  /** A decrypted copy is gone when the advice is followed. */
  private static List<String> naming(String option, Path snapshot) {
    String origin = PrivateFolder.origin(snapshot);
    return origin.equals(snapshot.toString())
        ? List.of(option, origin)
        : List.of(option, origin, "--age-key", "FILE");
  }

  private List<String> snapshotOptions(Advice advice, Accepted accepted) {
    List<String> options =
        new ArrayList<>(
            fileFor(advice)
                .map(file -> naming("--snapshot", file))
                .or(() ->
                    backup.map(newest -> List.of("--snapshot", newest.name(), "--age-key", "FILE")))
                .orElse(List.of("--snapshot", "FILE")));
    accepted.days().ifPresent(days -> options.addAll(List.of("--accept-snapshot-age", days + "d")));
    if (accepted.memberList()) {
      options.add("--accept-member-list-of-snapshot");
    }
    if (accepted.withoutChecksum()) {
      options.add("--accept-snapshot-without-checksum");
    }
    if (accepted.newName()) {
      options.add(NEW_PEER_URL);
    }
    return options;
  }

  private List<List<String>> recover(String command, List<String> first, List<String> more) {
    return recover(command, cluster.source(), first, more);
  }

  private List<List<String>> recover(
      String command, String site, List<String> first, List<String> more) {
    List<String> config = cluster.connections().options();
    return List.of(
        Stream.of(List.of("recover", command, site), first, more, config)
            .flatMap(List::stream)
            .map(Quoting::ifNeeded)
            .toList());
  }

  /** ssh joins its arguments, and the host's shell splits them again. */
  private List<String> onHost(HostCommand command) {
    ClusterConnections connections = cluster.connections();
    Stream<String> ssh =
        connections
            .access()
            .command(connections.reachedAs(cluster.host(command.host()).master()))
            .stream();
    Stream<String> remote =
        Stream.concat(Stream.of("sudo"), command.words().stream()).map(Quoting::ifNeeded);
    return Stream.concat(
            ssh.map(Quoting::ifNeeded),
            remote.map(word ->
                word.matches("'[^'\"$`\\\\!]*'") ? '"' + word + '"' : Quoting.ifNeeded(word)))
        .toList();
  }
}
