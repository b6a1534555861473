package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.sources.DataSource;
import io.clusterrecovery.etcd.internal.status.EtcdOperator;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which data a cluster without quorum is restored from: a pure function of what was seen. The
 * advice has the best source by {@link DataSource#rank}. Unless that is sound data, the best source
 * of another kind follows.
 *
 * @param vouched whether the caller has called all silent hosts lost
 * @param onlySnapshots whether the platform restores nothing else, and lets no host join in the
 *     same run
 */
record RestoreAdviceRules(
    ClusterObservation seen, MemberRoster roster, boolean vouched, boolean onlySnapshots) {

  List<Advice> advice() {
    List<MemberObservation> usable =
        roster.those(look ->
            look.host() == Host.ANSWERS
                && look.process() != ProcessState.NOT_INSTALLED
                && !look.service().arbiter()
                && roster.votes(look));
    if (usable.isEmpty()) {
      return List.of(
          Advices.of(
              Action.SWITCH_ON,
              roster.those(look -> look.service().arbiter()).isEmpty()
                  ? "A snapshot alone can be restored only on a host that was a voter, and has etcd set up. Bring one back."
                  : "An arbiter runs no API server, so a restore needs a master. Bring one back.",
              List.of(),
              Need.HOST));
    }
    List<MemberObservation> hosts = bestFirst(usable);
    Optional<Snapshot> snapshot =
        seen.snapshot().filter(file -> !isBlank(file) && isOfThisCluster(file));
    Optional<MemberObservation> listed =
        snapshot.flatMap(file ->
            chooseHost(
                    hosts, look -> file.members().stream().anyMatch(entry -> isHostOf(entry, look)))
                .or(() ->
                    chooseHost(
                        hosts,
                        look ->
                            roster
                                .reference()
                                .map(known -> known.identity().isPresent())
                                .orElse(look.data() == MemberHealth.Data.NONE))));
    Advice fromSnapshot =
        fromSnapshot(listed.orElse(hosts.get(0)), listed.flatMap(any -> snapshot));

    Map<DataSource, Advice> ways = new HashMap<>();
    hosts.forEach(look ->
        source(look)
            .ifPresent(source -> fromHost(look, source).ifPresent(way -> ways.put(source, way))));
    snapshot
        .filter(file -> listed.isPresent() && isComparable(file))
        .ifPresent(file -> ways.put(DataSource.of(file), fromSnapshot));
    Optional<Advice> fromBackup =
        chooseHost(hosts, seen.backup()::mayList)
            .or(() -> chooseHost(hosts, any -> true))
            .map(this::fromBackup);
    if (isBackupComparable()) {
      fromBackup.ifPresent(way ->
          ways.put(new DataSource(DataSource.Kind.BACKUP, "", 0, seen.backup().revision()), way));
    }
    List<DataSource> ranked = DataSource.rank(List.copyOf(ways.keySet()));
    if (ranked.isEmpty()) {
      return List.of(fromSnapshot);
    }
    DataSource best = ranked.get(0);
    Optional<Advice> second =
        ranked.stream()
            .filter(
                source -> source.kind() != best.kind() && best.kind() != DataSource.Kind.OWN_DATA)
            .findFirst()
            .map(ways::get)
            .or(() ->
                best.kind() == DataSource.Kind.DATABASE_COPY
                    ? Optional.of(fromSnapshot)
                    : Optional.empty());
    Optional<Advice> uncompared = hasRivalBackup(best.revision()) ? fromBackup : Optional.empty();
    return Stream.of(
            Optional.of(requireNonNull(ways.get(best))),
            second.filter(way -> uncompared.isEmpty() || way.needs() != Need.SNAPSHOT),
            uncompared)
        .flatMap(Optional::stream)
        .toList();
  }

  /** {@return the best host that a snapshot or backup lists, if possible one without a fence} */
  private static Optional<MemberObservation> chooseHost(
      List<MemberObservation> hosts, Predicate<MemberObservation> listed) {
    return hosts.stream().filter(listed).min(Comparator.comparing(RestoreAdviceRules::isFenced));
  }

  /** {@return the hosts by the ranking of their data; those without any come last} */
  private List<MemberObservation> bestFirst(List<MemberObservation> hosts) {
    Stream<MemberObservation> ranked =
        DataSource.rank(hosts.stream().flatMap(look -> source(look).stream()).toList()).stream()
            .flatMap(source -> hosts.stream().filter(look -> look.name().equals(source.name())));
    return Stream.concat(ranked, hosts.stream()).distinct().toList();
  }

  private Optional<DataSource> source(MemberObservation look) {
    if (roster.isSound(look)) {
      return Optional.of(
          new DataSource(DataSource.Kind.OWN_DATA, look.name(), look.index(), look.revision())
              .with(seen.logs()));
    }
    return !look.members().isEmpty() && roster.hasOwnData(look)
        ? Optional.of(
            new DataSource(
                DataSource.Kind.DATABASE_COPY,
                look.name(),
                look.progress().applied(),
                look.revision()))
        : Optional.empty();
  }

  /** {@return the restore of a host's data, if the platform has one} */
  private Optional<Advice> fromHost(MemberObservation on, DataSource source) {
    if (onlySnapshots) {
      return Optional.empty();
    }
    if (source.kind() == DataSource.Kind.OWN_DATA) {
      return whyNotOwnData(on).isPresent() ? Optional.empty() : Optional.of(fromSound(on));
    }
    return seen.operator().isPresent()
        ? Optional.empty()
        : Optional.of(
            fromDatabase(
                on, "Its log is of no use, so the last writes before the failure may be lost."));
  }

  /** {@return the data that others are compared with} Blank data has no history to share. */
  private Optional<MemberHistory> findWritten() {
    return roster.reference().flatMap(MemberObservation::history).filter(data -> !data.isBlank());
  }

  private boolean isComparable(Snapshot snapshot) {
    return findWritten().map(history -> Histories.shares(history, snapshot)).orElse(true)
        && !wasForcedAndUndone(Histories.idsOf(snapshot), snapshot.contents().revision());
  }

  private boolean isBackupComparable() {
    BackupPosition backup = seen.backup();
    return backup.exists()
        && findWritten()
            .map(backup::sharesHistoryWith)
            .or(() -> seen.snapshot().map(backup::sharesHistoryWith))
            .orElse(true)
        && !wasForcedAndUndone(backup.ids(), backup.revision());
  }

  private boolean wasForcedAndUndone(List<String> ids, long revision) {
    return roster.histories().stream()
        .anyMatch(one -> Histories.wasForcedAndUndone(one, ids, revision));
  }

  /** Such a backup is of a restore that was given up, or of one whose hosts are lost. */
  private boolean hasRivalBackup(long revision) {
    return seen.backup().revision() > revision && !isBackupComparable();
  }

  /** Only a person knows which of two histories the clients have used last. */
  private Need needs(long revision) {
    return vouched && hasRivalBackup(revision) ? Need.CHOICE : Need.NOTHING;
  }

  /**
   * A successor can have the peer URL of a snapshot's member, so the name decides if there is one.
   */
  private static boolean isHostOf(EtcdMember entry, MemberObservation look) {
    return entry.started() ? entry.name().equals(look.member()) : look.isMeantBy(entry);
  }

  private static boolean isFenced(MemberObservation look) {
    return look.process() == ProcessState.FENCED;
  }

  private Advice fromBackup(MemberObservation on) {
    List<String> former =
        seen.backup().members().values().stream()
            .filter(name ->
                !name.isEmpty()
                    && roster.looks().stream().noneMatch(look -> look.member().equals(name)))
            .sorted()
            .toList();
    String text =
        isBackupComparable()
            ? "restore the newest backup on %s. This loses all changes after its revision %s."
                    .formatted(on.name(), seen.backup().revision())
                + tellDropped("backup", seen.backup().ids(), seen.backup().revision())
            : "restore the newest backup on %s only if it is of the cluster that your clients have used last, and not of a restore that was given up. This loses all writes that the backup lacks."
                .formatted(on.name());
    return restore(
        Action.RESTORE_SNAPSHOT,
        on,
        text + tellMemberList("backup", on) + alsoLists("backup", former),
        former,
        Need.SNAPSHOT);
  }

  /** A higher revision does not prove that a source has the writes of members that it lacks. */
  private String tellDropped(String source, List<String> ids, long revision) {
    List<String> dropped = Histories.perhapsDropped(roster.histories(), ids, revision);
    return dropped.isEmpty()
        ? ""
        : " If somebody has forced a new cluster, %s may also have writes that the %s lacks."
            .formatted(MemberName.inWords(dropped), source);
  }

  private static String tellMemberList(String source, MemberObservation on) {
    return on.members().isEmpty()
        ? " The %s's member list counts, so make sure that no further master has joined since."
            .formatted(source)
        : "";
  }

  private static String alsoLists(String source, List<String> former) {
    return former.isEmpty()
        ? ""
        : " The %s also lists %s: make sure that %s off."
            .formatted(
                source, MemberName.inWords(former), former.size() == 1 ? "it stays" : "they stay");
  }

  private Optional<String> whyNotOwnData(MemberObservation look) {
    return seen.operator()
        .flatMap(operator -> operator.whyNotOwnData(look.service(), look.process().answers()));
  }

  /** {@return what a platform adds to the advice to restore a snapshot} */
  private String backupNotes() {
    if (onlySnapshots) {
      return bestFirst(roster.soundVoters()).stream()
          .filter(look -> look.process().answers())
          .findFirst()
          .map(look ->
              " To keep all that %s has, take a new snapshot of it with 'recover save', and restore that one."
                  .formatted(look.name()))
          .orElse("");
    }
    Optional<String> unused =
        roster.those(roster::isSound).stream()
            .flatMap(look -> whyNotOwnData(look).stream())
            .findFirst();
    return Stream.concat(seen.operator().map(EtcdOperator::backupNote).stream(), unused.stream())
        .map(note -> " " + note)
        .collect(Collectors.joining());
  }

  private static boolean isBlank(Snapshot snapshot) {
    return DataSource.of(snapshot).isBlank();
  }

  private boolean isOfThisCluster(Snapshot snapshot) {
    return roster
        .reference()
        .flatMap(MemberObservation::identity)
        .map(uid -> ClusterObservation.identity(snapshot).equals(Optional.of(uid)))
        .orElse(true);
  }

  /** OpenShift's scripts apply the log only up to the commit index that etcd has stored. */
  private Advice fromSound(MemberObservation on) {
    boolean scripted = seen.operator().isPresent();
    if (!scripted && Version.in(on.service().version()).filter(Version::hasKnownLog).isEmpty()) {
      return fromDatabase(
          on,
          "The SDK can apply the log only of etcd 3.4 to 3.7, so the last writes before the failure may be lost.");
    }
    return restore(
        Action.RESTORE_OWN_DATA,
        on,
        "restore quorum on %s from its own data. ".formatted(on.name())
            + (scripted
                ? "The last writes before the failure may be lost."
                : "This keeps all that %s has.".formatted(on.name()))
            + ahead(on),
        List.of(),
        needs(on.revision()));
  }

  private Advice fromDatabase(MemberObservation on, String why) {
    return restore(
        Action.RESTORE_DATABASE_COPY,
        on,
        "restore quorum on %s from a copy of its database. %s".formatted(on.name(), why)
            + ahead(on),
        List.of(),
        needs(on.revision()));
  }

  /** {@return the sentences on sources that have more than a host's data, or may have} */
  private String ahead(MemberObservation on) {
    DataSource own = source(on).orElseThrow();
    List<String> ahead =
        new ArrayList<>(
            MemberRoster.names(
                roster.those(look ->
                    roster.hasOwnData(look)
                        && source(look)
                            .map(other -> other.isAheadOf(own))
                            .orElse(look.index() > on.index()))));
    Optional<Snapshot> compared = seen.snapshot().filter(this::isComparable);
    compared
        .filter(file -> DataSource.of(file).isAheadOf(own))
        .ifPresent(any -> ahead.add("the snapshot"));
    if (isBackupComparable() && seen.backup().revision() > own.revision()) {
      ahead.add("the backup");
    }
    return (ahead.isEmpty()
            ? ""
            : " But %s had come further, and those writes are lost."
                .formatted(MemberName.inWords(ahead)))
        + (seen.snapshot().isPresent() && compared.isEmpty()
            ? " The snapshot was not compared: it is of another cluster, or a restore lies between it and this data."
            : "")
        + tellRivalBackup(own.revision());
  }

  private String tellRivalBackup(long revision) {
    return hasRivalBackup(revision)
        ? " The newest backup was not compared: it is of another history, as after a restore or a rollback."
        : "";
  }

  private Advice fromSnapshot(MemberObservation on, Optional<Snapshot> snapshot) {
    if (snapshot.isEmpty()) {
      String given =
          seen.snapshot()
              .map(file ->
                  isBlank(file)
                      ? " The one that you gave has never had a write."
                      : " The one that you gave is of another cluster, or lists none of these hosts.")
              .orElse("");
      return restore(
          Action.RESTORE_SNAPSHOT,
          on,
          "you can restore a snapshot on %s. This loses all changes after the snapshot.%s"
                  .formatted(on.name(), given)
              + tellMemberList("snapshot", on)
              + backupNotes(),
          List.of(),
          Need.SNAPSHOT);
    }
    List<String> former =
        snapshot.get().members().stream()
            .filter(entry -> roster.looks().stream().noneMatch(look -> isHostOf(entry, look)))
            .map(MemberName::given)
            .toList();
    String text =
        "restore the snapshot on %s. This loses all changes after its revision %s."
                .formatted(on.name(), snapshot.get().contents().revision())
            + snapshot
                .filter(this::isComparable)
                .map(file ->
                    tellDropped("snapshot", Histories.idsOf(file), file.contents().revision()))
                .orElse("")
            + tellMemberList("snapshot", on)
            + alsoLists("snapshot", former)
            + tellRivalBackup(snapshot.get().contents().revision());
    return restore(
        Action.RESTORE_SNAPSHOT,
        on,
        text + backupNotes(),
        former,
        former.isEmpty() ? needs(snapshot.get().contents().revision()) : Need.WORD_THAT_OFF);
  }

  /** The sentence begins with its verb, in lower case. */
  private Advice restore(
      Action action, MemberObservation on, String sentence, List<String> former, Need needs) {
    List<MemberObservation> silent = roster.those(look -> look.host() == Host.SILENT);
    List<MemberObservation> bare = roster.those(look -> look.service().bare());
    List<MemberObservation> joining =
        roster.those(
            look -> look.host() == Host.ANSWERS && !look.equals(on) && !bare.contains(look));
    boolean alone = new LostData(roster).isOfLoneHost();
    String text =
        alone
            ? LostData.askForMaster(on) + " Otherwise " + sentence
            : silent.isEmpty()
                ? sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1)
                : Advices.ifGone(silent, vouched)
                    + (silent.size() == 1
                        ? "make sure that it stays off. Then "
                        : "make sure that they stay off. Then ")
                    + sentence;
    return seen.backup()
        .warnIn(
            new Advice(
                action,
                seen.leftovers().tellDiscarded()
                    + text
                    + (action == Action.RESTORE_SNAPSHOT ? tellUnusableCopy() : "")
                    + rejoining(joining)
                    + tellUnlisted(on, joining)
                    + (bare.isEmpty()
                        ? ""
                        : " This leaves out %s, where etcd is not installed."
                            .formatted(words(bare)))
                    + (isFenced(on)
                        ? " An earlier run has fenced %s: the plan says how to lift the fence."
                            .formatted(on.name())
                        : ""),
                List.of(on.name()),
                MemberRoster.names(Stream.concat(silent.stream(), bare.stream()).toList()),
                Advices.reinstalled(joining),
                former,
                List.of(),
                needs == Need.NOTHING && (!vouched || alone) ? Need.WORD_THAT_OFF : needs));
  }

  /** An arbiter can have the only newer copy, and so can a member that was removed by mistake. */
  private String tellUnusableCopy() {
    long saved =
        Math.max(
            seen.backup().revision(),
            seen.snapshot().map(file -> file.contents().revision()).orElse(1L));
    return roster.soundVoters().stream().allMatch(look -> look.service().arbiter())
        ? roster
            .those(look ->
                look.data() == MemberHealth.Data.SOUND
                    && (!roster.votes(look) || look.service().arbiter())
                    && !isFenced(look)
                    && look.revision() > saved)
            .stream()
            .max(Comparator.comparingLong(MemberObservation::revision))
            .map(look ->
                " But %s, which is %s, has data up to revision %s. To keep that instead, first stop its etcd, copy its file member/snap/db to this machine, and diagnose with that copy as the snapshot."
                    .formatted(
                        look.name(),
                        look.service().arbiter() ? "an arbiter" : "no voter",
                        look.revision()))
            .orElse("")
        : "";
  }

  /** The restore refuses beside an etcd that runs, and that the survivor's data does not list. */
  private static String tellUnlisted(MemberObservation on, List<MemberObservation> joining) {
    List<MemberObservation> unlisted =
        joining.stream()
            .filter(look -> look.process().runs() && !on.members().isEmpty())
            .filter(look -> on.members().stream().noneMatch(look::isMeantBy))
            .toList();
    return unlisted.isEmpty()
        ? ""
        : " Before you begin, stop etcd on %s, which the data on %s does not list."
            .formatted(words(unlisted), on.name());
  }

  private String rejoining(List<MemberObservation> joining) {
    if (joining.isEmpty()) {
      return "";
    }
    return onlySnapshots || seen.operator().isPresent()
        ? " This stops etcd on %s. The next diagnosis tells how to go on there."
            .formatted(words(joining))
        : " %s %s again with empty data."
            .formatted(words(joining), joining.size() == 1 ? "joins" : "join");
  }
}
