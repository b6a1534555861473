package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;

import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.history.DiscardRules;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Situations with two histories, of which a person keeps one: pure functions of what was seen. */
record ChoiceRules(ClusterObservation seen, MemberRoster roster) {

  /** Each way keeps one side. */
  record Choice(Situation situation, String summary, List<Prescription> ways) {}

  Optional<Choice> choice() {
    List<Side> clusters = Histories.sides(roster.histories());
    Optional<Choice> choice =
        clusters.size() > 1
            ? Optional.of(between(clusters))
            : clusters.stream()
                .filter(side -> isFoundedAnew(side) || hasReplacedDiscarded(side))
                .findFirst()
                .map(this::empty)
                .or(() -> clusters.stream().findFirst().flatMap(this::besideSilent))
                .or(this::blankVoter)
                .or(this::borrowedId)
                .or(this::disagreement);
    return withoutDisk().or(() -> choice).map(this::unlessUnread).map(this::unlessIncomplete);
  }

  /** Only its member list tells a master that has founded a cluster from a neighbour's host. */
  private Choice unlessUnread(Choice choice) {
    List<MemberObservation> unread =
        roster.those(look ->
            look.data() == MemberHealth.Data.UNKNOWN && !look.runs() && look.history().isPresent());
    return unread.isEmpty() || choice.situation() != Situation.TWO_CLUSTERS
        ? choice
        : awaiting(
            choice,
            unread,
            "The SDK could not read etcd's database on %s, so that may be another cluster's host. Give up no data until it can. If this stays so, mend the cause above."
                .formatted(words(unread)));
  }

  /** A side whose answers are missing could be shown as less than it is. */
  private Choice unlessIncomplete(Choice choice) {
    List<MemberObservation> slow = roster.those(MemberObservation::isIncomplete);
    return slow.isEmpty()
        ? choice
        : awaiting(
            choice,
            slow,
            "etcd on %s has not answered each question. Give up no data until the SDK has seen all sides. If this stays so, stop etcd there, so that the SDK reads its files."
                .formatted(words(slow)));
  }

  private static Choice awaiting(Choice choice, List<MemberObservation> hosts, String advice) {
    return new Choice(
        choice.situation(),
        choice.summary(),
        List.of(
            Prescription.of(
                Advices.of(Action.WAIT, advice, MemberRoster.names(hosts), Need.NOTHING))));
  }

  private List<MemberObservation> hosts(Side side) {
    return roster.those(look -> side.names().contains(look.name()));
  }

  private boolean isFoundedAnew(Side cluster) {
    return new DiscardRules(roster.histories(), seen.snapshot()).isFoundedAnew(cluster);
  }

  boolean hasEmptyData(MemberObservation look) {
    return look.history()
        .filter(new DiscardRules(roster.histories(), seen.snapshot())::seemsEmpty)
        .isPresent();
  }

  /** An etcd that runs during the mount could write into the real data, so it is stopped first. */
  private Optional<Choice> withoutDisk() {
    List<MemberObservation> empty =
        roster.those(look -> look.has(Cause.Kind.NOT_MOUNTED) && hasEmptyData(look));
    return empty.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Choice(
                Situation.EMPTY_CLUSTER,
                "etcd on %s has started without its disk, which probably has your data."
                    .formatted(words(empty)),
                List.of(
                    discard(
                        "Do not restore. First stop the empty cluster on %s, which loses its writes. Then mount the disk there."
                            .formatted(words(empty)),
                        empty,
                        Optional.empty()))));
  }

  /** The hosts that could show the real cluster do not answer. */
  private Optional<Choice> besideSilent(Side cluster) {
    List<MemberObservation> silent =
        roster.those(look -> look.host() == MemberHealth.Host.SILENT && !roster.isListed(look));
    if (silent.isEmpty() || !cluster.seemsFoundedAlone()) {
      return Optional.empty();
    }
    List<Prescription> advice = new ArrayList<>();
    Advices.switchOn(roster, silent, seen.off()).forEach(way -> advice.add(Prescription.of(way)));
    advice.add(
        Prescription.of(
            Advices.of(
                Action.CURE,
                "Look whether %s has your data. If so, take %s out of the site file. If not, diagnose with --snapshot."
                    .formatted(cluster.words(), words(silent)),
                List.of(),
                Need.CHOICE)));
    return Optional.of(
        new Choice(
            Situation.UNKNOWN,
            "etcd on %s has never listed %s. It may have started without data, and founded a new cluster."
                .formatted(cluster.words(), words(silent)),
            advice));
  }

  /**
   * Beside data with writes, a stopped blank cluster is no side. But if no voter has such data, the
   * restore is on that host, and would find its cluster of one sound.
   */
  private Optional<Choice> blankVoter() {
    List<MemberHistory> ofVoters =
        roster.those(roster::votes).stream().flatMap(look -> look.history().stream()).toList();
    if (!ofVoters.stream().allMatch(MemberHistory::isBlank)
        || roster.histories().stream().allMatch(MemberHistory::isBlank)) {
      return Optional.empty();
    }
    return roster.those(look -> look.data() == MemberHealth.Data.SOUND).stream()
        .flatMap(look -> look.history().stream())
        .filter(one -> ofVoters.contains(one) && one.members().size() == 1 && !one.isFenced())
        .findFirst()
        .map(one -> empty(new Side(List.of(one))));
  }

  /** A start after a discard founds an empty cluster. */
  private boolean hasReplacedDiscarded(Side cluster) {
    return cluster.isBlank() && cluster.serves() && !seen.leftovers().discarded().isEmpty();
  }

  /** {@return the advice to discard a cluster that seems empty} */
  Prescription giveUp(Side cluster) {
    List<MemberObservation> side = hosts(cluster);
    boolean alone = new LostData(roster).isAlone();
    String then =
        alone
            ? " Then diagnose with --snapshot."
            : " Then diagnose with --snapshot, or on another master if the old cluster had one.";
    return discard(
        seen.leftovers().tellDiscarded()
            + (alone ? LostData.askForMaster(side.get(0)) + " Otherwise, to" : "To")
            + " give up the cluster on %s, stop it and move its data aside."
                .formatted(cluster.words())
            + (seen.snapshot().isPresent() ? "" : then)
            + (cluster.isBlank() && !cluster.serves()
                ? " If the cluster is new, just start etcd."
                : ""),
        side,
        Optional.empty());
  }

  private Choice empty(Side cluster) {
    List<MemberObservation> side = hosts(cluster);
    boolean alone = new LostData(roster).isAlone();
    Prescription giveUp = giveUp(cluster);
    if (cluster.isBare() || cluster.isBlank()) {
      return new Choice(
          Situation.EMPTY_CLUSTER,
          "etcd on %s has probably lost its data, and founded a new cluster. It %s."
              .formatted(
                  words(side),
                  cluster.isBare()
                      ? "lacks the objects that the installer writes"
                      : "has never had a write"),
          List.of(giveUp));
    }
    DiscardRules rules = new DiscardRules(roster.histories(), seen.snapshot());
    boolean free = cluster.members().stream().allMatch(one -> rules.mayDiscard(one, () -> false));
    Prescription look =
        Prescription.of(
            Advices.of(
                Action.CURE,
                "The cluster (%s) differs from the snapshot (%s). Look with kubectl or etcdctl whether your objects are there. If they are, diagnose again without this snapshot.%s"
                    .formatted(
                        cluster.describe(),
                        DiscardRules.describe(seen.snapshot().orElseThrow()),
                        free
                            ? ""
                            : (alone ? " " + LostData.askForMaster(side.get(0)) : "")
                                + " "
                                + DiscardRules.wayToSnapshot(cluster)),
                List.of(),
                Need.CHOICE));
    return new Choice(
        Situation.EMPTY_CLUSTER,
        "The snapshot is of another cluster at the same address. Either it is the wrong file, or etcd on %s has started without data and founded a new cluster."
            .formatted(words(side)),
        free ? List.of(look, giveUp) : List.of(look));
  }

  /**
   * {@return whether a side is unlikely to have the wanted data} A snapshot that differs may be the
   * wrong file, so it says nothing against several members that serve.
   */
  private boolean isLikelyUnwanted(Side side) {
    return side.isBlank()
        || side.isBare()
        || (isFoundedAnew(side) && !(side.serves() && side.countMembers() > 1));
  }

  /**
   * A person takes the first advice, so the order matters. An empty cluster comes last. One that
   * serves comes first, because it takes the clients' writes, unless it may be an emptied part of
   * another. A bump is no write, so it does not count among the revisions.
   */
  private Choice between(List<Side> clusters) {
    List<MemberObservation> founded =
        clusters.stream()
            .filter(side -> isFoundedAnew(side) && isLikelyUnwanted(side))
            .flatMap(side -> hosts(side).stream())
            .toList();
    // The leases of an idle control plane raise its revision too.
    boolean allInUse =
        clusters.stream()
            .allMatch(side ->
                hosts(side).stream()
                    .anyMatch(look -> look.quorum() && look.identity().isPresent()));
    List<Prescription> advice =
        clusters.stream()
            // The plan refuses to keep nothing in place of something.
            .filter(side -> !side.isBlank() || clusters.stream().allMatch(Side::isBlank))
            // Data that was not read may be a stranger's.
            .filter(side -> !isUnread(side) || clusters.stream().allMatch(this::isUnread))
            .sorted(
                Comparator.comparing(this::isLikelyUnwanted)
                    .thenComparing(side ->
                        !side.serves()
                            || clusters.stream()
                                .anyMatch(
                                    other -> !other.equals(side) && side.mayBeEmptiedPartOf(other)))
                    .thenComparing(side -> side.whyObsoleteAmong(clusters).isPresent())
                    .thenComparingLong(
                        side -> allInUse ? 0 : -(side.revision() % RestoreRecord.BUMP))
                    .thenComparingInt(side -> -side.names().size()))
            .map(kept -> keep(kept, clusters))
            .toList();
    return founded.isEmpty()
        ? new Choice(
            Situation.TWO_CLUSTERS,
            "The hosts have the data of %s clusters. They cannot be merged: you choose one."
                    .formatted(clusters.size() == 2 ? "two" : clusters.size())
                + (allInUse
                    ? " Each serves, so the revisions do not show where your writes are: compare the objects first, such as with 'recover diff' on a snapshot of each."
                    : ""),
            advice)
        : new Choice(
            Situation.EMPTY_CLUSTER,
            "etcd on %s has probably started without data, and founded a new cluster beside the old one. You choose one."
                .formatted(words(founded)),
            advice);
  }

  private boolean isUnread(Side side) {
    return side.countMembers() == 0
        && hosts(side).stream().allMatch(look -> look.data() == MemberHealth.Data.UNKNOWN);
  }

  private Prescription keep(Side kept, List<Side> clusters) {
    List<MemberObservation> others =
        clusters.stream()
            .filter(side -> !side.equals(kept))
            .flatMap(side -> hosts(side).stream())
            .filter(look ->
                look.history()
                    .map(data -> Histories.isApartFrom(kept, data, roster.histories()))
                    .orElse(true))
            .toList();
    String goal =
        "To keep the cluster on %s%s"
            .formatted(
                kept.words(),
                kept.whyObsoleteAmong(clusters)
                    .or(() ->
                        hosts(kept).stream()
                            .filter(look -> look.has(Cause.Kind.WRONG_PEER_URL))
                            .findFirst()
                            .map(look -> "seems restored by hand, or moved"))
                    .map(why -> ", which " + why)
                    .orElse(""));
    String loss = "This moves the other data aside, and loses the writes that only it has.";
    return canTakeIn(hosts(kept), others)
        ? Prescription.of(
            Advices.joining(
                Action.REPLACE,
                "%s, let %s join it. %s".formatted(goal, words(others), loss),
                others,
                Need.CHOICE))
        : discard(
            "%s, first stop the control plane on %s. %s".formatted(goal, words(others), loss),
            others,
            MemberRoster.of(hosts(kept)).reference().or(() -> hosts(kept).stream().findFirst()));
  }

  /** etcd adds a member only while all others serve. An operator adds them in its own way. */
  private boolean canTakeIn(List<MemberObservation> kept, List<MemberObservation> others) {
    MemberRoster own = MemberRoster.of(kept);
    List<MemberObservation> settled =
        Stream.concat(own.those(MemberObservation::quorum).stream(), others.stream()).toList();
    return seen.operator().isEmpty()
        && own.hasQuorum()
        && others.stream()
            .noneMatch(
                look -> look.has(Cause.Kind.PORT_TAKEN) || look.has(Cause.Kind.PEER_PORT_BLOCKED))
        && own.listed().stream()
            .allMatch(entry -> settled.stream().anyMatch(look -> look.isMeantBy(entry)));
  }

  /** etcdutl derives a member's id from the peer URL in its flags, whichever host it runs on. */
  private Optional<Choice> borrowedId() {
    for (MemberObservation owner :
        roster.those(look -> look.id().isPresent() && isAtItsUrl(look))) {
      List<MemberObservation> others =
          roster.those(look ->
              look.id().equals(owner.id())
                  && !isAtItsUrl(look)
                  && look.process() != ProcessState.FENCED
                  && roster.listed().stream()
                      .anyMatch(entry -> entry.peerUrls().contains(look.peerUrl())));
      if (!others.isEmpty()) {
        return Optional.of(
            new Choice(
                Situation.MEMBERS_DISAGREE,
                "The data on %s has the member id of %s, as after a copy or a restore with that host's flags."
                    .formatted(words(others), owner.name()),
                List.of(
                    discard(
                        "Stop the control plane on %s and move that data aside. This loses the writes that only that data has."
                            .formatted(words(others)),
                        others,
                        Optional.of(owner)))));
      }
    }
    return Optional.empty();
  }

  private boolean isAtItsUrl(MemberObservation look) {
    return roster
        .entry(look)
        .filter(entry -> entry.peerUrls().contains(look.peerUrl()))
        .isPresent();
  }

  private Optional<Choice> disagreement() {
    List<List<MemberObservation>> contents = DifferingKeys.sides(roster.looks());
    List<String> alarms = DifferingKeys.corrupt(roster.looks());
    String alarm =
        alarms.isEmpty()
            ? ""
            : " etcd has raised the alarm %s.".formatted(String.join(", ", alarms));
    if (contents.size() < 2) {
      return alarms.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Choice(
                  Situation.MEMBERS_DISAGREE,
                  "The SDK finds no difference between the members that serve." + alarm,
                  List.of(
                      Prescription.of(
                          Advices.of(
                              Action.CURE,
                              "Compare the members with 'etcdctl endpoint hashkv --cluster'. Replace any that differs, then run 'etcdctl alarm disarm'.",
                              List.of(),
                              Need.REPAIR)))));
    }
    List<Prescription> advice = new ArrayList<>();
    for (List<MemberObservation> kept : largestFirst(contents)) {
      List<MemberObservation> others =
          contents.stream().filter(side -> !side.equals(kept)).flatMap(List::stream).toList();
      if (kept.stream().allMatch(MemberObservation::quorum)) {
        advice.add(
            Prescription.of(
                Advices.of(
                    Action.REPLACE,
                    "To keep the data of %s (%s), let %s join again with empty data. This loses the writes that only the other side has."
                        .formatted(words(kept), describe(kept), words(others)),
                    MemberRoster.names(others),
                    Need.CHOICE)));
      }
    }
    return Optional.of(
        new Choice(
            Situation.MEMBERS_DISAGREE,
            "The members have different data. You choose one side." + alarm,
            advice));
  }

  private static List<List<MemberObservation>> largestFirst(List<List<MemberObservation>> sides) {
    return sides.stream().sorted(Comparator.comparingInt(side -> -side.size())).toList();
  }

  private static Prescription discard(
      String text, List<MemberObservation> side, Optional<MemberObservation> kept) {
    return Prescription.discarding(
        text, MemberRoster.names(side), kept.map(MemberObservation::name));
  }

  private static String describe(List<MemberObservation> side) {
    return new Side(side.stream().flatMap(look -> look.history().stream()).toList()).describe()
        + side.get(0)
            .hash()
            .map(hash -> ", hash " + Integer.toUnsignedString(hash.hash()))
            .orElse("");
  }
}
