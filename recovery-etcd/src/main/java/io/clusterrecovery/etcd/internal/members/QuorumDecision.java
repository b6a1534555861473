package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Whether quorum is proven lost: a pure function of what was seen of every member.
 *
 * <p>A member that did not answer is unknown, not lost, until its host shows that etcd does not run
 * there, a witness says that the host is off, or the caller vouches for it; a vouch never outweighs
 * evidence; learners do not count. A member whose data is damaged is down, also if its host starts
 * it again and again, and also if it is the survivor. A member that runs or may run, shows no
 * quorum, and can be stopped through its host is no reason to refuse, but it counts as one that is
 * left: what stops it must not be what loses quorum.
 *
 * <p>Where too many voters are left, nothing is asked of members that do not vote: a vouch for one
 * of those cannot change the count. Where who votes is not known, all others must be down, whoever
 * of them votes.
 */
public final class QuorumDecision {
  private static final String REWIND =
      "To go back to a snapshot on purpose, use %s.".formatted(Setting.REWIND_OPERATION);

  private final List<MemberEvidence> members;
  private final boolean votersKnown;

  private QuorumDecision(List<MemberEvidence> members, boolean votersKnown) {
    this.members = members;
    this.votersKnown = votersKnown;
  }

  /** {@return why quorum is not proven lost; empty if it is} */
  static List<Refusal> refusals(List<MemberEvidence> members) {
    return refusals(members, true);
  }

  /** Likewise, where the roles of the members may not be what they are. */
  public static List<Refusal> refusals(List<MemberEvidence> members, boolean votersKnown) {
    return new QuorumDecision(members, votersKnown).refusals();
  }

  /** {@return why no restore is needed, if a majority of the voters has data that may be sound} */
  public static Optional<Refusal> soundMajority(List<MemberEvidence> members) {
    QuorumDecision decision = new QuorumDecision(members, true);
    List<String> sound =
        members.stream()
            .filter(m -> m.member().votes() && m.standing() != Standing.VOUCHED_LOST)
            .filter(m -> m.standing() == Standing.SURVIVOR || m.host().hasMember())
            .filter(m -> m.host().etcd() != EtcdOnHost.Etcd.CANNOT_START)
            .map(m -> MemberName.label(m.member()))
            .sorted()
            .toList();
    return sound.size() < decision.quorum().needed()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.QUORUM_IS_THERE,
                "A majority of the voters has data without known damage: %s."
                    .formatted(String.join(", ", sound)),
                "Start etcd on them, which loses nothing; 'recover diagnose' shows how. "
                    + REWIND));
  }

  /** {@return the arithmetic, in words} */
  public static String proof(List<MemberEvidence> members, boolean votersKnown) {
    return new QuorumDecision(members, votersKnown).proof();
  }

  private List<Refusal> refusals() {
    List<MemberEvidence> beyond = others(MemberEvidence::beyondSurvivor);
    if (!beyond.isEmpty() && beyond.containsAll(quorumSeen())) {
      return List.of(cutOff(beyond));
    }
    if (!quorumSeen().isEmpty()) {
      List<MemberEvidence> namesakes = others(m -> m.host().isReached() && !m.host().mayRun());
      return List.of(namesakes.containsAll(quorumSeen()) ? otherMachine() : quorumIsThere());
    }
    List<Refusal> refusals = new ArrayList<>();
    if (others(m -> !votersKnown || (m.member().votes() && isUnsettled(m))).isEmpty()) {
      refusals.addAll(arithmetic());
    }
    if (!refusals.isEmpty()) {
      return List.copyOf(refusals);
    }
    others(m -> !m.answers() && m.isOnUnseen()).forEach(m -> refusals.add(isOn(m)));
    others(m -> m.answers() && m.standing() == Standing.VOUCHED_LOST)
        .forEach(m -> refusals.add(vouchedButAlive(m)));
    others(m -> m.answers() && m.standing() == Standing.UNMENTIONED && !m.canBeFenced())
        .forEach(m -> refusals.add(stillRuns(m)));
    others(m -> m.isUnclear() && !m.canBeFenced()).forEach(m -> refusals.add(unclear(m)));
    others(m -> !m.answers() && !m.isProvenDown() && !m.isUnclear() && !m.isOnUnseen())
        .forEach(m -> refusals.add(unknown(m)));
    if (!votersKnown) {
      others(MemberEvidence::canBeFenced).forEach(m -> refusals.add(mayVote(m)));
    }
    return List.copyOf(refusals);
  }

  /** Whether something has to be found out, or done, before it counts as left or lost. */
  private static boolean isUnsettled(MemberEvidence m) {
    return !m.isProvenDown() && !m.canBeFenced();
  }

  private List<Refusal> arithmetic() {
    if (voters() == 0) {
      return List.of(noVoters());
    }
    if (endsQuorum(lostVoters())) {
      return List.of();
    }
    List<MemberEvidence> unclear = others(m -> m.member().votes() && m.isUnclear());
    return endsQuorum(lostVoters() + unclear.size())
        ? unclear.stream().map(this::unclear).toList()
        : List.of(tooFewLost());
  }

  private String proof() {
    if (members.isEmpty()) {
      return "the members are unknown";
    }
    if (!votersKnown) {
      // A survivor with a new name is in no list, so it is not counted.
      return "%s of %s other members are down; which of them are voters is unknown"
          .formatted(others(MemberEvidence::isProvenDown).size(), others(any -> true).size());
    }
    int unclear = others(m -> m.member().votes() && !m.answers() && !m.isProvenDown()).size();
    return "%s of %s voters lost%s, quorum is %s"
        .formatted(
            lostVoters(),
            voters(),
            unclear == 0 ? "" : " and " + unclear + " unclear",
            quorum().needed());
  }

  private List<MemberEvidence> quorumSeen() {
    return members.stream().filter(m -> m.client().showsQuorum()).toList();
  }

  private List<MemberEvidence> others(Predicate<MemberEvidence> which) {
    return members.stream().filter(m -> m.standing() != Standing.SURVIVOR).filter(which).toList();
  }

  /** Whether there is no quorum without so many voters. */
  private boolean endsQuorum(long lost) {
    return voters() - lost < quorum().needed();
  }

  private Quorum quorum() {
    return new Quorum((int) voters());
  }

  private long voters() {
    return members.stream().filter(m -> m.member().votes()).count();
  }

  private long lostVoters() {
    return members.stream().filter(m -> m.member().votes() && m.isProvenDown()).count();
  }

  private static String signOfQuorum(MemberEvidence m) {
    return switch (m.client()) {
      case READ_SUCCEEDED -> "a linearizable read succeeded at ";
      case COMMITS -> "entries are committed at ";
      default -> "a leader is seen by ";
    };
  }

  private Refusal quorumIsThere() {
    Map<String, StringJoiner> signs = new LinkedHashMap<>();
    for (MemberEvidence m : quorumSeen()) {
      signs
          .computeIfAbsent(signOfQuorum(m), sign -> new StringJoiner(", ", sign, ""))
          .add(MemberName.label(m.member()));
    }
    return new Refusal(
        Code.QUORUM_IS_THERE,
        "etcd has quorum: "
            + signs.values().stream().map(String::valueOf).collect(Collectors.joining("; "))
            + ".",
        quorumSeen().stream()
                .noneMatch(m -> m.member().votes() || m.standing() == Standing.SURVIVOR)
            ? "That is a learner, or a member that only the snapshot lists. If it belongs to this cluster, do not restore. If it belongs to a copy or its original, leave it running: use this cluster's own backup, or restore in a network that does not reach it."
            : "Do not restore, because a restore would lose data. Replace failed members %s. "
                    .formatted(Setting.WITH_REPLACEMENT)
                + REWIND);
  }

  /** A host that was rebuilt under its old name says nothing about the machine before it. */
  private Refusal otherMachine() {
    return new Refusal(
        Code.QUORUM_IS_THERE,
        "An etcd with quorum answers where the cluster lists %s, but none runs on the host that has this name now. The old machine may still run."
            .formatted(
                MemberName.inWords(
                    quorumSeen().stream().map(m -> MemberName.label(m.member())).toList())),
        "Run 'recover diagnose' with the old machine's address: it may have your newest data. To go on here, switch it off, keep it off, and plan again.");
  }

  private Refusal cutOff(List<MemberEvidence> beyond) {
    String names =
        MemberName.inWords(
            beyond.stream().map(m -> MemberName.label(m.member())).sorted().toList());
    String found = "etcd on %s answers this machine, but not the survivor.".formatted(names);
    String repair = "Repair the network between the masters.";
    return quorumSeen().isEmpty()
        ? new Refusal(
            Code.LOST_MEMBER_ALIVE,
            found,
            repair
                + " The cluster may have quorum then. To restore instead, stop etcd there for good, and plan again.")
        : new Refusal(
            Code.QUORUM_IS_THERE,
            found + " " + quorumIsThere().found(),
            "Do not restore, because a restore would make a second cluster. " + repair);
  }

  private static Refusal vouchedButAlive(MemberEvidence m) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "A member given with %s still shows signs of life: ".formatted(Setting.LOST)
            + m.seen()
            + ".",
        "Run 'recover diagnose': that member may still serve behind a broken network. Only if it does not, stop it, and make sure that it does not start again, then plan again. If another cluster has that address by now, leave it running, and block it in the survivor's firewall.");
  }

  /** Silence and a witness together look like a broken network, not like a lost master. */
  private Refusal isOn(MemberEvidence m) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "A member does not answer, but its host is on: " + m.seen() + "." + explainNonVoter(m),
        "The survivor may be cut off from a cluster that still works. Check the network between the"
            + " masters first. If that host has just failed, wait until the witness notices. If only"
            + " its etcd is broken, switch the host off, or give access with "
            + Setting.HOST_OF_MEMBER.quoting(callName(m.member()))
            + ".");
  }

  /** Stopping it must not be what loses quorum. */
  private Refusal stillRuns(MemberEvidence m) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "Another member still runs: " + m.seen() + "." + explainNonVoter(m),
        votersKnown && m.member().votes() && runningVotersAreEnough()
            ? "Start etcd on the survivor too. Together the members are a majority, so you do not need a restore."
            : "Stop etcd on that host, then confirm it with "
                + Setting.LOST.quoting(callName(m.member()))
                + ". Or give access to the host with %s, and the SDK stops etcd there."
                    .formatted(Setting.MEMBER_HOST));
  }

  private boolean runningVotersAreEnough() {
    return members.stream()
            .filter(m -> m.member().votes())
            .filter(m -> m.standing() == Standing.SURVIVOR || m.answers())
            .count()
        >= quorum().needed();
  }

  /** A former member may have the name of another, or of the survivor; its id is its own. */
  private String callName(EtcdMember member) {
    boolean shared =
        members.stream()
            .map(MemberEvidence::member)
            .anyMatch(m -> !m.id().equals(member.id()) && m.name().equals(member.name()));
    return shared ? member.id() : MemberName.given(member);
  }

  private static Refusal mayVote(MemberEvidence m) {
    return new Refusal(
        Code.QUORUM_UNKNOWN,
        "The SDK does not know which members are voters, and one that may be a voter still runs: "
            + m.seen()
            + ".",
        "Start etcd on the survivor first. If the cluster has quorum then, you do not need a restore. If not, stop etcd on all other members, then plan again.");
  }

  /** An operator who looks for a former member in etcd's list does not find it. */
  private static String explainNonVoter(MemberEvidence m) {
    return m.member().votes()
        ? ""
        : " It is a former member that the snapshot or the database still lists, or a learner.";
  }

  private static String cureOfLook(MemberEvidence m) {
    return m.host().failure().map(look -> look.why().next() + " ").orElse("");
  }

  private Refusal unknown(MemberEvidence m) {
    return new Refusal(
        Code.QUORUM_UNKNOWN,
        "A member does not answer, but nothing proves that it is lost: "
            + m.seen()
            + "."
            + explainNonVoter(m),
        (m.host().failure().isPresent()
                ? cureOfLook(m)
                : "If its host can be reached, give access with %s. "
                    .formatted(Setting.MEMBER_HOST))
            + "If you know that the member will not come back, confirm it with "
            + Setting.LOST.quoting(callName(m.member()))
            + ".");
  }

  private Refusal unclear(MemberEvidence m) {
    if (m.host().etcd() == EtcdOnHost.Etcd.NO_LOGIN && m.host().failure().isEmpty()) {
      String name = callName(m.member());
      return new Refusal(
          Code.QUORUM_UNKNOWN,
          "The host of the lost member %s is on: %s. Its etcd could start again, and form a second cluster."
              .formatted(MemberName.label(m.member()), m.host().why()),
          "Switch that host off, or give access with %s, and the SDK fences it. If you know that it is another machine, or that etcd cannot start there, confirm it with %s."
              .formatted(
                  Setting.HOST_OF_MEMBER.quoting(name), Setting.UNCHECKED_HOST.quoting(name)));
    }
    if (m.host().etcd() == EtcdOnHost.Etcd.NO_LOGIN) {
      return new Refusal(
          Code.QUORUM_UNKNOWN,
          "The host of a lost member is on, and the SDK cannot log in to fence it: "
              + m.seen()
              + ".",
          cureOfLook(m)
              + "Plan again when the login works, or when that host is off. If you know that it is"
              + " another machine, or that etcd cannot start there, confirm it with "
              + Setting.UNCHECKED_HOST.quoting(callName(m.member()))
              + ".");
    }
    return new Refusal(
        Code.QUORUM_UNKNOWN,
        "The host of a member answers, but nothing proves that etcd is stopped there: "
            + m.seen()
            + ".",
        cureOfLook(m)
            + "If that etcd can still work, start it, because the cluster may have quorum with it. If not, stop etcd on that host, then plan again."
            + (m.standing() == Standing.VOUCHED_LOST
                ? " If etcd is stopped there already, switch the host off."
                : ""));
  }

  private static Refusal noVoters() {
    return new Refusal(
        Code.QUORUM_UNKNOWN,
        "No voter of the cluster is known, so nothing proves that quorum is lost.",
        "Check that the snapshot and the endpoint belong to this cluster.");
  }

  private Refusal tooFewLost() {
    return new Refusal(
        Code.QUORUM_IS_THERE,
        "Not enough voters are lost: " + proof() + ".",
        "Start etcd on the remaining members again. You do not need a restore for that. If etcd crashes on one of them, 'recover diagnose' shows why; a member that you stop counts as lost. "
            + REWIND);
  }
}
