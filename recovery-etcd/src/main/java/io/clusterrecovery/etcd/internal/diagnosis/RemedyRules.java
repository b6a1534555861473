package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.MemberHealth.Etcd;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The start, change of masters or restore that the members' states call for: pure functions of what
 * was seen. They ignore the causes on the hosts, which can rank higher.
 */
record RemedyRules(ClusterObservation seen, MemberRoster roster, PlatformLimits platform) {
  /** No more can be proven: a majority that was restored by hand hides that a member is ahead. */
  static final String KEEPS_SERVED = "This keeps all data that etcd serves.";

  /** {@return the findings for the way that loses least; none if all members serve} */
  List<Finding> find() {
    if (new SituationRules(seen, roster).situation() == Situation.NO_SOUND_DATA
        && new LostData(roster).isOfLoneHost()
        && !roster.soundVoters().isEmpty()) {
      // A start would let an empty cluster serve, and a restore refuses while that start is
      // possible.
      Prescription discard = new ChoiceRules(seen, roster).giveUp(new Side(roster.histories()));
      return List.of(new Finding(Rank.REMEDY, List.of(), List.of(discard)));
    }
    List<Advice> start = start();
    if (!start.isEmpty()) {
      return List.of(Finding.of(Rank.START, List.of(), start));
    }
    Optional<Advice> look = findWhereToLook();
    if (look.isPresent()) {
      return List.of(Finding.of(Rank.NO_CURE, List.of(), List.of(look.get())));
    }
    Map<Boolean, List<Advice>> ways =
        (roster.hasQuorum() ? withQuorumOnThisPlatform() : withoutQuorum())
            .stream().collect(Collectors.partitioningBy(way -> way.action() == Action.SWITCH_ON));
    return Stream.of(
            Finding.of(Rank.SWITCH_ON, List.of(), ways.getOrDefault(true, List.of())),
            Finding.of(Rank.REMEDY, List.of(), ways.getOrDefault(false, List.of())))
        .filter(one -> !one.ways().isEmpty())
        .toList();
  }

  /** {@return the advice for members that run, and of which the SDK cannot tell what they lack} */
  private Optional<Advice> findWhereToLook() {
    if (!roster.hasQuorum()) {
      return roster.soundVoters().size() < roster.needed()
          ? Optional.empty()
          : Optional.of(
              waitUnlessOverdue(
                  roster.soundVoters(),
                  "Enough voters run, but none has shown quorum yet. Give them a minute. If that does not help, look at the load and etcd's log on %s.",
                  roster.voters() == 1
                      ? "etcd has run for more than a minute, and does not serve. The SDK does not know why. Look at the load and etcd's log on %s."
                      : "Enough voters have run for more than a minute, and none shows quorum. The SDK does not know why. Look at the load, the network and etcd's log on %s."));
    }
    List<MemberObservation> slow =
        catchingUp().stream().filter(MemberObservation::isIncomplete).toList();
    return slow.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Advices.of(
                Action.WAIT,
                "etcd on %s has not answered in time, so the SDK cannot tell whether it serves. If this stays so, look at the host's load and etcd's log."
                    .formatted(words(slow)),
                MemberRoster.names(slow),
                Need.NOTHING));
  }

  private List<MemberObservation> catchingUp() {
    return roster.those(
        look -> roster.votes(look) && roster.isSound(look) && look.runs() && !look.quorum());
  }

  private List<Advice> withQuorumOnThisPlatform() {
    List<Advice> usual = new BareHosts(roster).adapt(withQuorum());
    return seen.operator()
        .map(operator -> new OperatorRules(seen, roster, operator).adapt(usual))
        .orElse(usual);
  }

  /** A supervisor that has given up, or pauses for minutes, needs the same command. */
  private List<Advice> start() {
    List<MemberObservation> down =
        roster.those(look -> roster.isSound(look) && !roster.mustJoin(look) && !look.runs());
    if (down.isEmpty() || !(roster.hasQuorum() || roster.soundVoters().size() >= roster.needed())) {
      return List.of();
    }
    if (down.stream().allMatch(look -> look.process() == ProcessState.STARTING)) {
      return List.of(
          Advices.of(
              Action.WAIT,
              "etcd is about to start on %s. Give it a minute.".formatted(words(down)),
              MemberRoster.names(down),
              Need.NOTHING),
          Advices.starting(
              "If that does not help, read its log %s, fix the cause, and start etcd."
                  .formatted(down.get(0).service().controls().log()),
              down,
              Need.REPAIR));
    }
    List<MemberObservation> crashing =
        down.stream().filter(look -> look.process() == ProcessState.CRASHES).toList();
    String loss = roster.hasQuorum() ? KEEPS_SERVED : "This loses nothing.";
    String text =
        crashing.isEmpty()
            ? "Start etcd on %s. %s".formatted(words(down), loss)
            : "etcd crashes on %s, and the SDK finds no damage there. Read its log %s, and fix the cause, unless you have done that. Then start etcd. %s"
                .formatted(words(crashing), crashing.get(0).service().controls().log(), loss);
    return List.of(Advices.starting(text, down, crashing.isEmpty() ? Need.NOTHING : Need.REPAIR));
  }

  /** etcd refuses to add a member while a voter is down, so silent members have to go first. */
  private List<Advice> withQuorum() {
    List<MemberObservation> silent =
        roster.those(look -> look.host() == Host.SILENT && roster.isListed(look));
    List<MemberObservation> joining =
        roster.those(
            look -> roster.mustJoin(look) || (roster.isSound(look) && !roster.votes(look)));
    List<MemberObservation> starting = catchingUp();
    if (!starting.isEmpty()) {
      long served =
          roster.those(MemberObservation::quorum).stream()
              .mapToLong(MemberObservation::revision)
              .max()
              .orElse(0);
      List<MemberObservation> ahead =
          starting.stream().filter(look -> look.revision() > served).toList();
      if (!ahead.isEmpty()) {
        // The members were read at different moments, so only stopped data proves another history.
        return List.of(
            Advices.of(
                Action.CURE,
                "etcd on %s does not serve, and shows a newer revision than the members that do. If the others were restored by hand, it has writes that they lack. If this stays so, stop etcd there, so that the SDK can compare its data."
                    .formatted(words(ahead)),
                MemberRoster.names(ahead),
                Need.REPAIR));
      }
      return List.of(
          waitUnlessOverdue(
              starting,
              "etcd runs on %s, and does not serve yet. Give it a minute to catch up.",
              "etcd has run on %s for more than a minute, and does not serve. Its log shows whether it still receives a snapshot, or fails."),
          Advices.of(
              Action.REPLACE,
              "If it does not catch up, and lacks neither CPU nor memory, let it join again with empty data:",
              MemberRoster.names(starting),
              Need.REPAIR));
    }
    if (!silent.isEmpty()) {
      List<Advice> advice = new ArrayList<>(Advices.switchOn(roster, silent, seen.off()));
      boolean vouched = advice.isEmpty();
      advice.add(
          joining.isEmpty()
              ? Advices.of(
                  Action.REPLACE,
                  Advices.ifGone(silent, vouched)
                      + "let a new host take %s place. %s"
                          .formatted(silent.size() == 1 ? "its" : "each one's", KEEPS_SERVED),
                  MemberRoster.names(silent),
                  Need.HOST)
              : Advices.of(
                  Action.REMOVE,
                  Advices.ifGone(silent, vouched)
                      + "remove %s from etcd. Only then can %s join again."
                          .formatted(words(silent), words(joining)),
                  MemberRoster.names(silent),
                  vouched ? Need.NOTHING : Need.WORD_THAT_OFF));
      return List.copyOf(advice);
    }
    if (!joining.isEmpty()) {
      boolean removing = joining.stream().anyMatch(roster::isListed);
      boolean dropped =
          Histories.sides(roster.histories()).stream()
              .anyMatch(side -> side.members().stream().anyMatch(side::mayHaveDropped));
      return List.of(
          Advices.joining(
              removing ? Action.REPLACE : Action.ADD,
              "Let %s join %s moved aside. %s"
                  .formatted(
                      words(joining),
                      joining.stream().anyMatch(look -> look.has(Kind.HALF_MADE))
                          ? "anew. Any old data and leftover files are"
                          : "again with empty data. The old data is",
                      lossOf(joining)),
              joining,
              dropped ? Need.CHOICE : Need.NOTHING));
    }
    List<MemberObservation> missing = roster.those(look -> look.host() == Host.SILENT);
    return missing.isEmpty()
        ? List.of()
        : List.of(
            Advices.of(
                Action.ADD,
                "etcd does not list %s. Add a new host for each missing member."
                    .formatted(words(missing)),
                MemberRoster.names(missing),
                Need.HOST));
  }

  /** A member that does not know of its removal may have been dropped by a forced restore. */
  private String lossOf(List<MemberObservation> joining) {
    List<MemberObservation> dropped =
        joining.stream()
            .filter(look ->
                !roster.isListed(look)
                    && look.process() != ProcessState.FENCED
                    && look.revision() > 1
                    && !look.hasRemoved(look))
            .toList();
    return dropped.isEmpty()
        ? KEEPS_SERVED
        : "If somebody has forced a new cluster without %s, the writes that only the old data has do not come back."
            .formatted(words(dropped));
  }

  /** Both texts have a place for the hosts' names. */
  private Advice waitUnlessOverdue(List<MemberObservation> running, String young, String overdue) {
    List<String> names = MemberRoster.names(running);
    return seen.overdue().containsAll(names)
        ? Advices.of(Action.CURE, overdue.formatted(words(running)), names, Need.REPAIR)
        : Advices.of(Action.WAIT, young.formatted(words(running)), names, Need.NOTHING);
  }

  private List<Advice> withoutQuorum() {
    List<MemberObservation> unstarted =
        roster.those(look ->
            roster.health(look).etcd() == Etcd.NEVER_STARTED && look.host() == Host.ANSWERS);
    boolean onlyLack =
        seen.operator().isEmpty()
            && unstarted.size() == 1
            && !unstarted.get(0).service().bare()
            && roster.votes(unstarted.get(0))
            && !roster.soundVoters().isEmpty()
            && roster
                .those(look -> roster.isListed(look) && !look.process().answers())
                .equals(unstarted);
    if (onlyLack) {
      return List.of(
          Advices.joining(
              Action.ADD,
              "etcd waits for %s, which was added and has never started. Start it as a new member. This loses nothing."
                  .formatted(words(unstarted)),
              unstarted,
              Need.NOTHING));
    }
    return restoreOrSwitchOn();
  }

  List<Advice> restoreOrSwitchOn() {
    List<MemberObservation> silent = roster.those(look -> look.host() == Host.SILENT);
    // A host that is not listed adds nothing to quorum, and may have a superseded cluster's data.
    List<MemberObservation> listed = silent.stream().filter(roster::isListed).toList();
    List<Advice> advice = new ArrayList<>(Advices.switchOn(roster, listed, seen.off()));
    boolean vouched = seen.off().containsAll(MemberRoster.names(silent));
    Optional<Advice> onReinstalled =
        platform.joinsByKubeadm()
            ? new PlainSnapshots(seen).findRestoreOnReinstalled()
            : Optional.empty();
    advice.addAll(
        onReinstalled
            .map(List::of)
            .orElseGet(() ->
                new RestoreAdviceRules(seen, roster, vouched, platform.onlySnapshots()).advice()));
    return advice;
  }
}
