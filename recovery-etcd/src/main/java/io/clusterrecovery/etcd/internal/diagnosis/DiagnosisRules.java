package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Etcd;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one decision of a diagnosis: a pure function from all looks to the situation and the advice.
 * The rules go from the least loss to the most, and the first that applies wins.
 *
 * <ol>
 *   <li>A run holds a lock: finish or abandon that run ({@link RunLocks}).
 *   <li>Two histories: a person chooses ({@link ChoiceRules}).
 *   <li>This machine could not ask a host: mend the way there.
 *   <li>A member answers only this machine: mend the network between the masters.
 *   <li>A run has left a fence, a hold or moved data: end that ({@link RunLeftovers}).
 *   <li>A cause that no restore cures: its cure ({@link CureRules}).
 *   <li>A lone host has only blank data: ask for another master, or discard it ({@link LostData}).
 *   <li>Stopped members whose start gives or keeps quorum: start them.
 *   <li>Quorum, and members that are broken or missing: replace them, in an operator's way if there
 *       is one ({@link OperatorRules}).
 *   <li>No quorum: switch silent hosts on, or restore ({@link RestoreAdviceRules}).
 * </ol>
 */
public final class DiagnosisRules {
  /** No more can be proven: a majority that was restored by hand hides that a member is ahead. */
  static final String KEEPS_SERVED = "This keeps all data that etcd serves.";

  private final ClusterObservation seen;
  private final MemberRoster roster;
  private final boolean onlySnapshots;

  private DiagnosisRules(ClusterObservation seen, boolean onlySnapshots) {
    this.onlySnapshots = onlySnapshots;
    this.seen = seen;
    this.roster = MemberRoster.of(seen.members());
  }

  public static EtcdDiagnosis decide(ClusterObservation seen) {
    return decide(seen, false);
  }

  /** Likewise; {@code onlySnapshots} says that the platform restores nothing else. */
  public static EtcdDiagnosis decide(ClusterObservation seen, boolean onlySnapshots) {
    return new DiagnosisRules(seen, onlySnapshots).decide();
  }

  private EtcdDiagnosis decide() {
    List<MemberHealth> members = roster.looks().stream().map(roster::health).toList();
    List<Advice> finishing =
        seen.locks().advice(MemberRoster.names(roster.those(MemberObservation::quorum)));
    Optional<ChoiceRules.Choice> choice = new ChoiceRules(seen, roster).choice();
    if (choice.isPresent()) {
      return new EtcdDiagnosis(
          choice.get().situation(),
          choice.get().summary(),
          members,
          Stream.concat(
                  seen.locks().causes().stream(),
                  roster.looks().stream()
                      .flatMap(look -> look.causes().stream())
                      .filter(cause -> cause.kind() == Kind.NOT_MOUNTED))
              .toList(),
          finishing.isEmpty() ? choice.get().advice() : finishing,
          seen.snapshot());
    }
    CureRules rules = new CureRules(seen, roster);
    List<Cause> causes = rules.causes();
    List<Advice> advice = finishing.isEmpty() ? mendAccess() : finishing;
    if (advice.isEmpty()) {
      advice = mendNetwork();
    }
    Optional<Advice> rollback =
        advice.isEmpty() ? seen.leftovers().rollback(roster) : Optional.empty();
    if (advice.isEmpty()) {
      advice = seen.leftovers().release(roster).stream().toList();
    }
    if (advice.isEmpty()) {
      advice = rules.cures(causes.stream().filter(rules::comesFirst).toList());
      if (rollback.isEmpty() && isFencedBesideSilent(advice)) {
        advice = Stream.concat(advice.stream(), restoreOrSwitchOn().stream()).toList();
      }
    }
    if (finishing.isEmpty()
        && !advice.isEmpty()
        && causes.stream()
            .filter(rules::comesFirst)
            .limit(1)
            .anyMatch(cause -> cause.kind() == Kind.NO_ACCESS)) {
      advice = Stream.concat(advice.stream(), rules.provenCures(causes).stream()).toList();
    }
    if (advice.isEmpty()
        && situation() == Situation.NO_SOUND_DATA
        && new LostData(roster).isOfLoneHost()
        && !roster.soundVoters().isEmpty()) {
      // A start would let an empty cluster serve, and a restore refuses while that start is
      // possible.
      advice = List.of(new ChoiceRules(seen, roster).giveUp(new Side(roster.histories())));
    }
    if (advice.isEmpty()) {
      advice = start();
    }
    if (advice.isEmpty()) {
      advice = roster.hasQuorum() ? withQuorumOnThisPlatform() : withoutQuorum();
    }
    Situation situation = situation();
    return new EtcdDiagnosis(
        situation,
        summary(situation, causes)
            + (rollback.isPresent() ? " A restore has stopped halfway." : ""),
        members,
        causes,
        Stream.concat(rollback.stream(), (advice.isEmpty() ? rules.cures(causes) : advice).stream())
            .toList(),
        seen.snapshot());
  }

  /** {@return whether the cure is for fences whose run may have restored on a silent host} */
  private boolean isFencedBesideSilent(List<Advice> cures) {
    return !roster.hasQuorum()
        && unseen().isEmpty()
        && !roster.those(look -> look.host() == Host.SILENT).isEmpty()
        && cures.stream()
            .anyMatch(cure -> seen.leftovers().fences().keySet().containsAll(cure.hosts()));
  }

  /** The fault is not on the hosts. But a proxy also fails for a host that is off. */
  private List<Advice> mendAccess() {
    List<MemberObservation> unasked = roster.those(look -> look.host() == Host.NOT_ASKED);
    if (unasked.isEmpty()) {
      return List.of();
    }
    List<String> cures =
        unasked.stream()
            .flatMap(look -> look.causes().stream())
            .map(Cause::cure)
            .distinct()
            .toList();
    return List.of(
        Advices.of(
            Action.CURE,
            "This machine could not ask %s, so the cluster may be healthy. %s If you know that a host is off, switch it on, or name it with %s."
                .formatted(words(unasked), String.join(" ", cures), Setting.LOST),
            MemberRoster.names(unasked),
            Need.REPAIR));
  }

  /** A member's own answer outweighs the caller's word that its host is off. */
  private List<Advice> mendNetwork() {
    List<MemberObservation> beyond = roster.those(MemberObservation::answersOnlyDirectly);
    if (beyond.isEmpty()) {
      return List.of();
    }
    return List.of(
        Advices.of(
            Action.CURE,
            "Do not restore: etcd on %1$s answers this machine, and is not lost. Repair the network between the masters, and the SSH login to %1$s."
                .formatted(words(beyond)),
            MemberRoster.names(beyond),
            Need.REPAIR));
  }

  private String reachedHosts() {
    List<MemberObservation> reached = roster.those(look -> look.host() == Host.ANSWERS);
    return reached.isEmpty() ? "the other masters" : words(reached);
  }

  /** {@return the members that serve this machine, while none on a host that answers does} */
  private List<MemberObservation> servingBeyond() {
    return roster.those(look -> !roster.hasQuorum() && look.answersOnlyDirectly() && look.quorum());
  }

  private List<Advice> withQuorumOnThisPlatform() {
    List<Advice> usual = new BareHosts(roster).adapt(withQuorum());
    return seen.operator()
        .map(operator -> new OperatorRules(seen, roster, operator).adapt(usual))
        .orElse(usual);
  }

  private Situation situation() {
    if (seen.causes().stream().anyMatch(cause -> cause.kind() == Kind.MEMBERS_DIFFER)) {
      return Situation.MEMBERS_DISAGREE;
    }
    if (!servingBeyond().isEmpty()) {
      return Situation.MINORITY_BROKEN;
    }
    if (roster.hasQuorum()) {
      boolean whole =
          roster.looks().stream()
              .allMatch(
                  look -> look.quorum() || look.host() == Host.NO_LOGIN || look.isIncomplete());
      if (!whole) {
        return Situation.MINORITY_BROKEN;
      }
      return roster.looks().stream().allMatch(look -> look.quorum() && !look.answersOnlyDirectly())
              && roster.undescribed().isEmpty()
          ? Situation.HEALTHY
          : Situation.UNKNOWN;
    }
    if (!unseen().isEmpty()
        || mayHaveQuorum()
        || roster.looks().stream().noneMatch(look -> look.host() == Host.ANSWERS)) {
      return Situation.UNKNOWN;
    }
    return roster.soundVoters().isEmpty() || new LostData(roster).isEverywhere()
        ? Situation.NO_SOUND_DATA
        : Situation.QUORUM_LOST;
  }

  /** {@return the hosts that may be on, and whose member may serve for all that the SDK knows} */
  private List<MemberObservation> unseen() {
    return roster.those(look -> look.host() == Host.NO_LOGIN || look.has(Kind.NO_ACCESS));
  }

  /**
   * {@return whether enough voters for quorum run without having said that they lack it} An etcd
   * that has started without quorum does not answer, and neither does a very busy one.
   */
  private boolean mayHaveQuorum() {
    return roster.soundVoters().stream().filter(MemberObservation::mayServe).count()
        >= roster.needed();
  }

  private String summaryOfUnknown() {
    if (roster.hasQuorum()) {
      return "etcd has quorum. The SDK cannot tell whether all members serve.";
    }
    if (!unseen().isEmpty()) {
      return "The SDK cannot tell whether etcd has quorum: it cannot look at %s."
          .formatted(words(unseen()));
    }
    return mayHaveQuorum()
        ? "The SDK cannot tell whether etcd has quorum: it runs on %s, and has not answered."
            .formatted(words(roster.those(MemberObservation::mayServe)))
        : "The SDK cannot tell what is wrong: no host answers.";
  }

  private String summaryWithoutQuorum() {
    int sound = roster.soundVoters().size();
    List<MemberObservation> fenced = roster.those(look -> look.process() == ProcessState.FENCED);
    if (sound >= roster.needed() && !fenced.isEmpty()) {
      return "etcd has no quorum. A run has fenced %s.".formatted(words(fenced));
    }
    return roster.voters() == 1
        ? "etcd does not serve. Its only voter has sound data."
        : "etcd has no quorum. It needs %s of its %s voters, and %s sound data."
            .formatted(roster.needed(), roster.voters(), sound + (sound == 1 ? " has" : " have"));
  }

  private String summary(Situation situation, List<Cause> causes) {
    if (situation == Situation.HEALTHY
        && causes.stream().anyMatch(cause -> cause.kind() == Kind.UNSTABLE_LEADER)) {
      return "etcd serves now, but its leader keeps changing.";
    }
    if (situation == Situation.MINORITY_BROKEN && !servingBeyond().isEmpty()) {
      return "etcd has quorum: it serves on %s, which %s cannot reach."
          .formatted(words(servingBeyond()), reachedHosts());
    }
    if (situation == Situation.NO_SOUND_DATA && new LostData(roster).isEverywhere()) {
      return new LostData(roster).summary();
    }
    int serving = roster.those(MemberObservation::quorum).size();
    return switch (situation) {
      case HEALTHY ->
          "etcd is healthy: %s."
                  .formatted(
                      serving == 1
                          ? "its only member serves"
                          : "all %s members serve".formatted(serving))
              + (serving == 2
                  ? " Two members survive no loss: add a third with 'recover add'."
                  : "")
              + (causes.stream()
                      .allMatch(
                          cause -> CauseTraits.of(cause).effect() == CauseTraits.Effect.ABOVE_ETCD)
                  ? ""
                  : " Something else is wrong.");
      case MINORITY_BROKEN ->
          "etcd has quorum, but the SDK sees only %s of %s hosts serve."
              .formatted(serving, roster.looks().size());
      case MEMBERS_DISAGREE -> "The members serve, but not as one cluster.";
      case QUORUM_LOST -> summaryWithoutQuorum();
      case NO_SOUND_DATA ->
          roster.looks().stream().anyMatch(MemberObservation::mayHideData)
              ? "etcd has no quorum, and the SDK cannot tell whether a voter has sound data."
              : "etcd has no quorum, and no voter that answers has sound data.";
      default -> summaryOfUnknown();
    };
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
    List<MemberObservation> starting =
        roster.those(
            look -> roster.votes(look) && roster.isSound(look) && look.runs() && !look.quorum());
    if (!starting.isEmpty()) {
      List<MemberObservation> slow =
          starting.stream().filter(MemberObservation::isIncomplete).toList();
      if (!slow.isEmpty()) {
        return List.of(
            Advices.of(
                Action.WAIT,
                "etcd on %s has not answered in time, so the SDK cannot tell whether it serves. If this stays so, look at the host's load and etcd's log."
                    .formatted(words(slow)),
                MemberRoster.names(slow),
                Need.NOTHING));
      }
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
      return advice;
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
            .filter(
                look ->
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
    if (roster.soundVoters().size() >= roster.needed()) {
      return List.of(
          waitUnlessOverdue(
              roster.soundVoters(),
              "Enough voters run, but none has shown quorum yet. Give them a minute. If that does not help, look at the load and etcd's log on %s.",
              "Enough voters have run for more than a minute, and none shows quorum. Look at the load, the network and etcd's log on %s."));
    }
    List<MemberObservation> unstarted =
        roster.those(
            look ->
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

  private List<Advice> restoreOrSwitchOn() {
    List<MemberObservation> silent = roster.those(look -> look.host() == Host.SILENT);
    // A host that is not listed adds nothing to quorum, and may have a superseded cluster's data.
    List<MemberObservation> listed = silent.stream().filter(roster::isListed).toList();
    List<Advice> advice = new ArrayList<>(Advices.switchOn(roster, listed, seen.off()));
    boolean vouched = seen.off().containsAll(MemberRoster.names(silent));
    advice.addAll(new RestoreAdviceRules(seen, roster, vouched, onlySnapshots).advice());
    return advice;
  }
}
