package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.Roster.words;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Etcd;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one decision of a diagnosis: a pure function from all looks to the situation and the advice.
 * The rules go from the least loss to the most, and the first that applies wins.
 *
 * <ol>
 *   <li>Two histories: a person chooses ({@link ChoiceRules}).
 *   <li>A cause that no restore cures: its cure.
 *   <li>Stopped members whose start gives or keeps quorum: start them.
 *   <li>Quorum, and members that are broken or missing: replace them, in an operator's way if there
 *       is one ({@link OperatorRules}).
 *   <li>No quorum: switch silent hosts on, or restore ({@link RestoreAdviceRules}).
 * </ol>
 */
public final class DiagnosisRules {
  static final String FINISH = "Resume that run, or roll it back. 'recover report' lists the runs.";

  private static final String FENCED_SURVIVOR =
      " If that run's survivor is lost, plan a restore on a fenced host: the plan says how to lift the fence.";

  /** These do not keep a member from working, and may only follow from a broken one. */
  private static final Set<Kind> MINOR =
      EnumSet.of(Kind.SLOW_DISK, Kind.API_DOWN, Kind.DEAD_ENDPOINT, Kind.BLOCKING_WEBHOOK);

  /** When one of these is cured, the supervisor starts etcd by itself. */
  private static final Set<Kind> KEEPING_ETCD_DOWN =
      EnumSet.of(
          Kind.DISK_FULL,
          Kind.CERTIFICATE_EXPIRED,
          Kind.LEFTOVER,
          Kind.RUNTIME_DOWN,
          Kind.SWAP,
          Kind.KUBELET_DOWN,
          Kind.PORT_TAKEN);

  private final ClusterLook seen;
  private final Roster roster;

  private DiagnosisRules(ClusterLook seen) {
    this.seen = seen;
    this.roster = Roster.of(seen.members());
  }

  public static EtcdDiagnosis decide(ClusterLook seen) {
    return new DiagnosisRules(seen).decide();
  }

  private EtcdDiagnosis decide() {
    List<MemberHealth> members = roster.looks().stream().map(roster::health).toList();
    Optional<ChoiceRules.Choice> choice = new ChoiceRules(seen, roster).choice();
    if (choice.isPresent()) {
      return new EtcdDiagnosis(
          choice.get().situation(),
          choice.get().summary(),
          members,
          List.of(),
          choice.get().advice(),
          seen.snapshot());
    }
    List<Cause> causes = causes();
    List<Advice> advice = cures(causes.stream().filter(this::comesFirst).toList());
    if (advice.isEmpty()) {
      advice = start();
    }
    if (advice.isEmpty()) {
      advice = roster.hasQuorum() ? withQuorumOnThisPlatform() : withoutQuorum();
    }
    Situation situation = situation();
    return new EtcdDiagnosis(
        situation,
        summary(situation, causes),
        members,
        causes,
        advice.isEmpty() ? cures(causes) : advice,
        seen.snapshot());
  }

  private boolean comesFirst(Cause cause) {
    if (cause.kind() == Kind.PEER_REJECTED) {
      // Certificates do not hold up a restore that is needed in any case.
      return roster.hasQuorum() || soundVoters().size() >= roster.needed();
    }
    return !MINOR.contains(cause.kind())
        && (roster.hasQuorum()
            || seen.operator().filter(operator -> operator.needsApi(cause)).isEmpty());
  }

  private List<Advice> withQuorumOnThisPlatform() {
    List<Advice> usual = withQuorum();
    return seen.operator()
        .map(operator -> new OperatorRules(seen, roster, operator).adapt(usual))
        .orElse(usual);
  }

  private Situation situation() {
    if (roster.hasQuorum()) {
      boolean whole =
          roster.looks().stream().allMatch(look -> look.quorum() || look.host() == Host.NO_LOGIN);
      if (!whole) {
        return Situation.MINORITY_BROKEN;
      }
      return roster.looks().stream().allMatch(MemberLook::quorum) && roster.undescribed().isEmpty()
          ? Situation.HEALTHY
          : Situation.UNKNOWN;
    }
    if (!unseen().isEmpty()
        || roster.looks().stream().noneMatch(look -> look.host() == Host.ANSWERS)) {
      return Situation.UNKNOWN;
    }
    return soundVoters().isEmpty() ? Situation.NO_SOUND_DATA : Situation.QUORUM_LOST;
  }

  /** {@return the hosts that are on, and whose member may serve for all that the SDK knows} */
  private List<MemberLook> unseen() {
    return roster.those(
        look ->
            look.host() == Host.NO_LOGIN
                || look.causes().stream().anyMatch(cause -> cause.kind() == Kind.NO_ACCESS));
  }

  private List<MemberLook> soundVoters() {
    return roster.those(look -> roster.votes(look) && roster.isSound(look));
  }

  /** An etcd that has started without quorum does not answer, and neither does a very busy one. */
  private boolean isOnlySlow() {
    return roster.those(look -> look.process().answers()).isEmpty()
        && soundVoters().stream().filter(MemberLook::runs).count() >= roster.needed();
  }

  private String summaryWithoutQuorum() {
    if (isOnlySlow()) {
      return "etcd runs, and no member has answered in time. It has no quorum, or its hosts are overloaded.";
    }
    int sound = soundVoters().size();
    return roster.voters() == 1
        ? "etcd does not serve. Its only voter has sound data."
        : "etcd has no quorum. It needs %s of its %s voters, and %s sound data."
            .formatted(roster.needed(), roster.voters(), sound + (sound == 1 ? " has" : " have"));
  }

  private String summary(Situation situation, List<Cause> causes) {
    int serving = roster.those(MemberLook::quorum).size();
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
              + (causes.isEmpty() ? "" : " Something else is wrong.");
      case MINORITY_BROKEN ->
          "etcd has quorum, but only %s of %s hosts %s."
              .formatted(serving, roster.looks().size(), serving == 1 ? "serves" : "serve");
      case QUORUM_LOST -> summaryWithoutQuorum();
      case NO_SOUND_DATA -> "etcd has no quorum, and no voter that answers has sound data.";
      default -> {
        if (roster.hasQuorum()) {
          yield "etcd has quorum. The SDK cannot tell whether all members serve.";
        }
        yield unseen().isEmpty()
            ? "The SDK cannot tell what is wrong: no host answers."
            : "The SDK cannot tell whether etcd has quorum: it cannot look at %s."
                .formatted(words(unseen()));
      }
    };
  }

  /** {@return the causes, the most basic kind first; one that all hosts see is there once} */
  private List<Cause> causes() {
    List<Cause> all = new ArrayList<>();
    roster.looks().forEach(look -> all.addAll(causes(look)));
    seen.causes().stream()
        .filter(cause -> !MINOR.contains(cause.kind()) || isServed(cause.host()))
        .forEach(all::add);
    String serving = roster.reference().map(MemberLook::name).orElse("");
    for (EtcdMember entry : roster.undescribed()) {
      all.add(
          new Cause(
              Kind.UNDESCRIBED_MEMBER,
              serving,
              "etcd has a member that the description lacks: %s.".formatted(entry.phrase()),
              "Add its host to the site file, or diagnose %s without one.".formatted(serving),
              List.of()));
    }
    Set<Object> once = new HashSet<>();
    Set<Kind> ofAll = EnumSet.of(Kind.NOSPACE, Kind.DEAD_ENDPOINT, Kind.BLOCKING_WEBHOOK);
    return all.stream()
        .filter(cause -> once.add(ofAll.contains(cause.kind()) ? cause.evidence() : cause))
        .sorted(Comparator.comparing(Cause::kind))
        .toList();
  }

  /** An API server cannot be ready while its etcd does not serve. */
  private boolean isServed(String host) {
    return roster.hasQuorum()
        && roster.those(look -> look.name().equals(host) && !look.quorum()).isEmpty();
  }

  private List<Cause> causes(MemberLook look) {
    List<Cause> causes = new ArrayList<>(look.causes());
    causes.replaceAll(cause -> withoutStart(cause, look));
    if (roster.mustJoin(look)) {
      // Its etcd is stopped, and gets new data and a new start.
      causes.removeIf(
          cause -> cause.kind() == Kind.PEER_PORT_BLOCKED || cause.kind() == Kind.SLOW_DISK);
      return causes;
    }
    if (look.process() == ProcessState.FENCED) {
      causes.add(
          new Cause(
              Kind.UNFINISHED_RUN,
              look.name(),
              "A run of this SDK keeps etcd from starting.",
              FINISH + (roster.hasQuorum() ? "" : FENCED_SURVIVOR),
              List.of()));
    } else if (look.host() == Host.ANSWERS && look.data() == Data.UNKNOWN && causes.isEmpty()) {
      causes.add(
          new Cause(
              Kind.NO_ACCESS,
              look.name(),
              "The SDK cannot read etcd's data.",
              "Check etcd's data directory there.",
              List.of()));
    }
    return causes;
  }

  /**
   * Without its data, etcd founds an empty cluster, or returns as a voter that has forgotten its
   * log. So the cure first stops the supervisor. An operator's pod checks the data by itself
   * ({@code discover-etcd-initial-cluster} in github.com/openshift/etcd).
   */
  private Cause withoutStart(Cause cause, MemberLook look) {
    if (!KEEPING_ETCD_DOWN.contains(cause.kind())
        || roster.isSound(look)
        || look.runs()
        || look.process() == ProcessState.FENCED
        || look.process() == ProcessState.NOT_INSTALLED
        || seen.operator().isPresent()) {
      return cause;
    }
    List<HostCommand> stop = look.service().controls().stop();
    String how =
        cause.commands().isEmpty()
            ? stop.stream()
                .map(command -> " with '" + String.join(" ", command.words()) + "'")
                .collect(Collectors.joining(" and"))
            : "";
    return new Cause(
        cause.kind(),
        cause.host(),
        cause.evidence(),
        "etcd must not start, because nothing proves that it has its own sound data. First keep it from starting%s, and do not reboot the host. %s"
            .formatted(how, cause.cure()),
        stop.isEmpty() || cause.commands().isEmpty()
            ? List.of()
            : Stream.concat(stop.stream(), cause.commands().stream()).toList());
  }

  private List<Advice> cures(List<Cause> causes) {
    if (causes.isEmpty()) {
      return List.of();
    }
    Kind first = causes.get(0).kind();
    List<Cause> same = causes.stream().filter(cause -> cause.kind() == first).toList();
    List<String> hosts = same.stream().map(Cause::host).distinct().toList();
    if (first == Kind.CERTIFICATE_EXPIRED && seen.renewable()) {
      return List.of(
          Advices.of(
              Action.RENEW,
              "Renew the certificates. This needs no API, keeps the old files, and loses nothing.",
              hosts,
              Need.NOTHING));
    }
    String text =
        same.stream()
            .collect(
                Collectors.groupingBy(
                    Cause::cure,
                    LinkedHashMap::new,
                    Collectors.mapping(Cause::host, Collectors.joining(", "))))
            .entrySet()
            .stream()
            .map(
                cure ->
                    first == Kind.UNFINISHED_RUN
                        ? cure.getKey()
                        : "On %s: %s".formatted(cure.getValue(), cure.getKey()))
            .collect(Collectors.joining(" "));
    boolean exact = same.stream().noneMatch(cause -> cause.commands().isEmpty());
    return List.of(
        Advices.onHosts(
            Action.CURE,
            text,
            hosts,
            same.stream().flatMap(cause -> cause.commands().stream()).distinct().toList(),
            exact ? Need.NOTHING : Need.REPAIR));
  }

  /** A supervisor that has given up, or pauses for minutes, needs the same command. */
  private List<Advice> start() {
    List<MemberLook> down =
        roster.those(look -> roster.isSound(look) && !roster.mustJoin(look) && !look.runs());
    if (down.isEmpty() || !(roster.hasQuorum() || soundVoters().size() >= roster.needed())) {
      return List.of();
    }
    if (down.stream().allMatch(look -> look.process() == ProcessState.STARTING)) {
      return List.of(
          Advices.of(
              Action.WAIT,
              "etcd is about to start on %s. Give it a minute.".formatted(words(down)),
              Roster.names(down),
              Need.NOTHING),
          starting(
              "If that does not help, read its log %s, mend the cause, and start etcd."
                  .formatted(down.get(0).service().controls().log()),
              down,
              Need.REPAIR));
    }
    List<MemberLook> crashing =
        down.stream().filter(look -> look.process() == ProcessState.CRASHES).toList();
    String text =
        crashing.isEmpty()
            ? "Start etcd on %s. This loses nothing.".formatted(words(down))
            : "etcd crashes on %s, and the SDK finds no damage there. Read its log %s, and mend the cause, unless you have done that. Then start etcd. This loses nothing."
                .formatted(words(crashing), crashing.get(0).service().controls().log());
    return List.of(starting(text, down, crashing.isEmpty() ? Need.NOTHING : Need.REPAIR));
  }

  private static Advice starting(String text, List<MemberLook> down, Need needs) {
    return Advices.onHosts(
        Action.START,
        text,
        Roster.names(down),
        down.stream().flatMap(look -> look.service().controls().start().stream()).toList(),
        needs);
  }

  /** etcd refuses to add a member while a voter is down, so silent members have to go first. */
  private List<Advice> withQuorum() {
    List<MemberLook> silent =
        roster.those(look -> look.host() == Host.SILENT && roster.isListed(look));
    List<MemberLook> joining =
        roster.those(
            look -> roster.mustJoin(look) || (roster.isSound(look) && !roster.votes(look)));
    List<MemberLook> starting =
        roster.those(
            look -> roster.votes(look) && roster.isSound(look) && look.runs() && !look.quorum());
    if (!starting.isEmpty()) {
      List<MemberLook> slow = starting.stream().filter(MemberLook::isIncomplete).toList();
      if (!slow.isEmpty()) {
        return List.of(
            Advices.of(
                Action.WAIT,
                "etcd on %s has not answered in time, so the SDK cannot tell whether it serves. If this stays so, look at the host's load and etcd's log."
                    .formatted(words(slow)),
                Roster.names(slow),
                Need.NOTHING));
      }
      return List.of(
          Advices.of(
              Action.WAIT,
              "etcd runs on %s, and does not serve yet. Give it a minute to catch up."
                  .formatted(words(starting)),
              Roster.names(starting),
              Need.NOTHING),
          Advices.of(
              Action.REPLACE,
              "If that does not help, read its log. To let it join again with empty data:",
              Roster.names(starting),
              Need.REPAIR));
    }
    if (!silent.isEmpty()) {
      List<Advice> advice = new ArrayList<>(Advices.switchOn(silent, seen.off()));
      boolean vouched = advice.isEmpty();
      advice.add(
          joining.isEmpty()
              ? Advices.of(
                  Action.REPLACE,
                  Advices.ifGone(silent, vouched)
                      + "let a new host take %s place. This loses nothing."
                          .formatted(silent.size() == 1 ? "its" : "each one's"),
                  Roster.names(silent),
                  Need.HOST)
              : Advices.of(
                  Action.REMOVE,
                  Advices.ifGone(silent, vouched)
                      + "remove %s from etcd. Only then can %s join again."
                          .formatted(words(silent), words(joining)),
                  Roster.names(silent),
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
              "Let %s join again with empty data. The old data is moved aside. %s"
                  .formatted(words(joining), lossOf(joining)),
              joining,
              dropped ? Need.CHOICE : Need.NOTHING));
    }
    List<MemberLook> missing = roster.those(look -> look.host() == Host.SILENT);
    return missing.isEmpty()
        ? List.of()
        : List.of(
            Advices.of(
                Action.ADD,
                "etcd does not list %s. Add a new host for each missing member."
                    .formatted(words(missing)),
                Roster.names(missing),
                Need.HOST));
  }

  /** A member that does not know of its removal may have been dropped by a forced restore. */
  private String lossOf(List<MemberLook> joining) {
    List<MemberLook> dropped =
        joining.stream()
            .filter(
                look ->
                    !roster.isListed(look)
                        && look.process() != ProcessState.FENCED
                        && look.revision() > 1
                        && !look.hasRemoved(look))
            .toList();
    return dropped.isEmpty()
        ? "This loses nothing."
        : "If somebody has forced a new cluster without %s, the writes that only the old data has do not come back."
            .formatted(words(dropped));
  }

  private List<Advice> withoutQuorum() {
    if (soundVoters().size() >= roster.needed()) {
      return List.of(
          Advices.of(
              Action.WAIT,
              "Enough voters run, but none has shown quorum yet. Give them a minute. If that does not help, read etcd's log on %s."
                  .formatted(words(soundVoters())),
              Roster.names(soundVoters()),
              Need.NOTHING));
    }
    List<MemberLook> unstarted =
        roster.those(
            look ->
                roster.health(look).etcd() == Etcd.NEVER_STARTED && look.host() == Host.ANSWERS);
    boolean onlyLack =
        seen.operator().isEmpty()
            && unstarted.size() == 1
            && roster.votes(unstarted.get(0))
            && !soundVoters().isEmpty()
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
    List<MemberLook> silent = roster.those(look -> look.host() == Host.SILENT);
    // A host that is not listed adds nothing to quorum, and may have a superseded cluster's data.
    List<MemberLook> listed = silent.stream().filter(roster::isListed).toList();
    List<Advice> advice = new ArrayList<>(Advices.switchOn(listed, seen.off()));
    boolean vouched = seen.off().containsAll(Roster.names(silent));
    advice.addAll(new RestoreAdviceRules(seen, roster, vouched).advice());
    return advice;
  }
}
