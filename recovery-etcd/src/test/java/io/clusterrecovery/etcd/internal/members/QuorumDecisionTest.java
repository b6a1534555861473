package io.clusterrecovery.etcd.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

// Takes about 40 s: with all rounds, it tries any evidence of three members.
@Tag("rounds")
@Tag("rest")
public class QuorumDecisionTest {
  private static final List<MemberEvidence> SURVIVORS = shapes(Standing.SURVIVOR);
  private static final List<MemberEvidence> OTHERS = others();

  @Nested
  class EveryShape {
    static IntStream sizes() {
      return IntStream.rangeClosed(1, Boolean.getBoolean("allRounds") ? 3 : 2);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void refusals_ofAnyEvidenceOfUpToThreeMembers_followTheRule(int members) {
      assertThat(everyCombination(members, SURVIVORS, OTHERS)).isPositive();
    }

    /** Of evidence that weighs the same, one stands for all; the test before shows that it may. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void refusals_ofEveryShapeOfUpToSevenMembers_followTheRule(int members) {
      List<MemberEvidence> others = oneOfEachWeight(OTHERS);
      assertThat(others).hasSize(12);
      assertThat(everyCombination(members, oneOfEachWeight(SURVIVORS), others)).isPositive();
    }

    private int everyCombination(
        int members, List<MemberEvidence> survivors, List<MemberEvidence> others) {
      int checked = 0;
      for (MemberEvidence survivor : survivors) {
        List<MemberEvidence> shape = new ArrayList<>(List.of(survivor));
        checked += everyCombination(shape, others, members - 1, 0);
      }
      return checked;
    }

    private List<MemberEvidence> oneOfEachWeight(List<MemberEvidence> evidence) {
      Map<Weight, MemberEvidence> byWeight = new LinkedHashMap<>();
      evidence.forEach(m -> byWeight.putIfAbsent(Weight.of(m), m));
      return List.copyOf(byWeight.values());
    }

    /** The order of members does not matter, so each combination is tried in one order. */
    private int everyCombination(
        List<MemberEvidence> shape, List<MemberEvidence> others, int more, int from) {
      if (more == 0) {
        check(shape);
        return 1;
      }
      int checked = 0;
      for (int i = from; i < others.size(); i++) {
        shape.add(others.get(i));
        checked += everyCombination(shape, others, more - 1, i);
        shape.remove(shape.size() - 1);
      }
      return checked;
    }

    private void check(List<MemberEvidence> shape) {
      Set<Code> codes =
          QuorumDecision.refusals(shape).stream()
              .map(Refusal::code)
              .collect(Collectors.toCollection(() -> EnumSet.noneOf(Code.class)));
      Set<Code> expected = oracle(shape);
      if (!codes.equals(expected)) {
        assertThat(codes).as(shape.toString()).isEqualTo(expected);
      }
    }
  }

  /** One member's share of the count, by a second statement of the rule. */
  private record Weight(
      int votes, int votesLeft, int votesUnclear, int quorumSigns, int undead, int unknown) {
    static Weight of(MemberEvidence m) {
      boolean survivor = m.standing() == Standing.SURVIVOR;
      boolean vouched = m.standing() == Standing.VOUCHED_LOST;
      boolean runs = m.host().etcd() == EtcdOnHost.Etcd.RUNS;
      boolean mayRun =
          Set.of(EtcdOnHost.Etcd.MAY_RUN, EtcdOnHost.Etcd.NO_LOGIN).contains(m.host().etcd());
      boolean answers = m.client() != ClientAnswer.SILENT || m.peerPort() == PeerPort.OPEN;
      boolean lives = answers || runs;
      boolean fenceable = (runs || mayRun) && !vouched;
      boolean shownDown =
          Set.of(
                  EtcdOnHost.Etcd.DOES_NOT_RUN,
                  EtcdOnHost.Etcd.CRASHES,
                  EtcdOnHost.Etcd.CANNOT_START)
              .contains(m.host().etcd());
      boolean quorum =
          m.client() != ClientAnswer.SEES_NO_LEADER && m.client() != ClientAnswer.SILENT;
      int votes = m.member().role() == EtcdMember.Role.VOTER ? 1 : 0;
      return new Weight(
          votes,
          survivor || (lives && fenceable) ? votes : 0,
          !survivor && !lives && fenceable ? votes : 0,
          quorum ? 1 : 0,
          !survivor && lives && !fenceable ? 1 : 0,
          !survivor && !lives && (vouched ? mayRun : !shownDown && !mayRun) ? 1 : 0);
    }

    Weight plus(Weight other) {
      return new Weight(
          votes + other.votes,
          votesLeft + other.votesLeft,
          votesUnclear + other.votesUnclear,
          quorumSigns + other.quorumSigns,
          undead + other.undead,
          unknown + other.unknown);
    }
  }

  /** The rule once more, told by counting. */
  private static Set<Code> oracle(List<MemberEvidence> shape) {
    Weight all = shape.stream().map(Weight::of).reduce(Weight::plus).orElseThrow();
    if (all.quorumSigns() > 0) {
      return EnumSet.of(Code.QUORUM_IS_THERE);
    }
    if (all.votes() == 0) {
      return EnumSet.of(Code.QUORUM_UNKNOWN);
    }
    boolean votersSettled =
        shape.stream()
            .filter(m -> m.member().role() == EtcdMember.Role.VOTER)
            .map(Weight::of)
            .allMatch(w -> w.undead() + w.unknown() == 0);
    if (votersSettled && 2 * (all.votesLeft() + all.votesUnclear()) > all.votes()) {
      boolean left = 2 * all.votesLeft() > all.votes();
      return EnumSet.of(left ? Code.QUORUM_IS_THERE : Code.QUORUM_UNKNOWN);
    }
    Set<Code> codes = EnumSet.noneOf(Code.class);
    if (all.undead() > 0) {
      codes.add(Code.LOST_MEMBER_ALIVE);
    }
    if (all.unknown() > 0) {
      codes.add(Code.QUORUM_UNKNOWN);
    }
    return codes;
  }

  @ParameterizedTest
  @EnumSource(
      value = ClientAnswer.class,
      names = {"READ_SUCCEEDED", "COMMITS", "SEES_LEADER"})
  void refusals_signOfQuorumAtAVouchedMember_isThere(ClientAnswer sign) {
    List<MemberEvidence> members =
        List.of(survivor(), lost("b"), seen("c", Standing.VOUCHED_LOST, sign, PeerPort.SILENT));

    assertThat(QuorumDecision.refusals(members))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.QUORUM_IS_THERE))
        .satisfies(r -> assertThat(r.found()).contains(" c."));
  }

  @Test
  void refusals_vouchedMemberWhosePeerPortAnswers_outweighsTheVouch() {
    List<MemberEvidence> members =
        List.of(
            survivor(),
            lost("b"),
            seen("c", Standing.VOUCHED_LOST, ClientAnswer.SILENT, PeerPort.OPEN));

    assertThat(QuorumDecision.refusals(members))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.LOST_MEMBER_ALIVE))
        .satisfies(r -> assertThat(r.found()).contains("c (given as lost)", "peer port open"));
  }

  @Test
  void refusals_silentMembersNobodyVouchedFor_namesEachAndTheSetter() {
    List<MemberEvidence> members = List.of(survivor(), unmentioned("b"), unmentioned("c"));

    assertThat(QuorumDecision.refusals(members))
        .extracting(Refusal::code)
        .containsExactly(Code.QUORUM_UNKNOWN, Code.QUORUM_UNKNOWN);
    assertThat(QuorumDecision.refusals(members))
        .extracting(Refusal::next)
        .satisfiesExactly(
            n -> assertThat(n).contains("lost(\"b\")"), n -> assertThat(n).contains("lost(\"c\")"));
  }

  @Test
  void refusals_membersWhoseHostsShowNoEtcd_needNoVouch() {
    List<MemberEvidence> members =
        List.of(
            survivor(),
            onHost("b", EtcdOnHost.Etcd.DOES_NOT_RUN),
            onHost("c", EtcdOnHost.Etcd.DOES_NOT_RUN));

    assertThat(QuorumDecision.refusals(members)).isEmpty();
    assertThat(QuorumDecision.proof(members, true)).startsWith("2 of 3 voters lost");
  }

  @Test
  void refusals_vouchedMemberThatRunsOnItsHost_outweighsTheVouch() {
    MemberEvidence undead =
        silent("b", Standing.VOUCHED_LOST, new EtcdOnHost(EtcdOnHost.Etcd.RUNS, ""));

    assertThat(QuorumDecision.refusals(List.of(survivor(), undead, lost("c"))))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.LOST_MEMBER_ALIVE))
        .satisfies(r -> assertThat(r.found()).contains("etcd on its host runs"));
  }

  @ParameterizedTest
  @CsvSource({
    "MAY_RUN, UNMENTIONED, QUORUM_UNKNOWN",
    "MAY_RUN, VOUCHED_LOST, QUORUM_UNKNOWN",
    "RUNS, UNMENTIONED, QUORUM_IS_THERE",
    "RUNS, VOUCHED_LOST, LOST_MEMBER_ALIVE"
  })
  void refusals_hostThatDoesNotProveItsMemberStopped_neverCountItAsLost(
      EtcdOnHost.Etcd etcd, Standing standing, Code code) {
    MemberEvidence silent = silent("b", standing, new EtcdOnHost(etcd, "the kubelet runs"));
    List<MemberEvidence> members = List.of(survivor(), silent, lost("c"));

    assertThat(QuorumDecision.refusals(members)).extracting(Refusal::code).containsExactly(code);
    assertThat(QuorumDecision.proof(members, true)).startsWith("1 of 3 voters lost");
  }

  @Test
  void refusals_hostThatCannotBeAsked_leavesTheMemberUnknown() {
    MemberEvidence unreached =
        silent(
            "b",
            Standing.UNMENTIONED,
            new EtcdOnHost(EtcdOnHost.Etcd.UNKNOWN, "b does not answer."));

    assertThat(QuorumDecision.refusals(List.of(survivor(), unreached, lost("c"))))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.QUORUM_UNKNOWN))
        .satisfies(r -> assertThat(r.found()).contains("b does not answer."));
  }

  @Test
  void refusals_nobodyKnown_isUnknown() {
    assertThat(QuorumDecision.refusals(List.of()))
        .extracting(Refusal::code)
        .containsExactly(Code.QUORUM_UNKNOWN);
  }

  @Test
  void withFormer_membersOfTheSnapshotThatAreGone_areAskedToo() {
    EtcdMember a = member("a", EtcdMember.Role.VOTER);
    EtcdMember b = member("b", EtcdMember.Role.VOTER);
    EtcdMember successor =
        new EtcdMember(
            "c",
            "c",
            b.peerUrls(),
            List.of(URI.create("https://10.9.9.9:2379")),
            EtcdMember.Role.VOTER);

    assertThat(StoredMembers.withFormer(List.of(a), List.of(a, b)))
        .containsExactly(a, StoredMembers.formerly(b, Set.of()));
    assertThat(StoredMembers.withFormer(List.of(a, successor), List.of(a, b)))
        .containsExactly(a, successor, StoredMembers.formerly(b, Set.copyOf(b.peerUrls())));
  }

  @Test
  void refusals_soleVoterBesideVouchedFormerMembers_hasQuorumOfItsOwn() {
    MemberEvidence former =
        new MemberEvidence(
            StoredMembers.formerly(member("b", EtcdMember.Role.VOTER), Set.of()),
            Standing.VOUCHED_LOST,
            ClientAnswer.SILENT,
            PeerPort.SILENT,
            EtcdOnHost.NOT_GIVEN);

    assertThat(QuorumDecision.refusals(List.of(survivor(), former)))
        .extracting(Refusal::code)
        .containsExactly(Code.QUORUM_IS_THERE);
  }

  /** Whatever is said of members that do not vote, one of three lost stays one of three. */
  @ParameterizedTest
  @EnumSource(
      value = Standing.class,
      names = {"VOUCHED_LOST", "UNMENTIONED"})
  void refusals_formerMembersBesideAMajority_doNotCount(Standing standing) {
    List<MemberEvidence> members =
        new ArrayList<>(List.of(survivor(), onHost("b", EtcdOnHost.Etcd.RUNS), lost("c")));
    for (String former : List.of("m1", "m2", "m3")) {
      members.add(former(former, "id-" + former, standing));
    }

    assertThat(QuorumDecision.refusals(members))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.QUORUM_IS_THERE))
        .satisfies(r -> assertThat(r.found()).contains("1 of 3 voters lost"));
  }

  /** The name is the survivor's own, which cannot be called lost. */
  @Test
  void refusals_formerMemberByTheSurvivorsName_isToBeCalledByItsId() {
    List<MemberEvidence> members =
        List.of(survivor(), lost("b"), lost("c"), former("a", "id-old", Standing.UNMENTIONED));

    assertThat(QuorumDecision.refusals(members))
        .singleElement()
        .satisfies(r -> assertThat(r.next()).contains("lost(\"id-old\")"));
  }

  @Test
  void refusals_runningVotersThatAreAMajorityWithTheSurvivor_areNotToBeStopped() {
    MemberEvidence running =
        seen("b", Standing.UNMENTIONED, ClientAnswer.SEES_NO_LEADER, PeerPort.OPEN);

    assertThat(QuorumDecision.refusals(List.of(survivor(), running, lost("c"))))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.LOST_MEMBER_ALIVE))
        .satisfies(r -> assertThat(r.next()).startsWith("Start etcd on the survivor"));
    assertThat(
            QuorumDecision.refusals(List.of(survivor(), running, lost("c"), lost("d"), lost("e"))))
        .singleElement()
        .satisfies(r -> assertThat(r.next()).startsWith("Stop etcd on that host"));
  }

  @Test
  void refusals_votersNotKnown_allOthersMustBeDown() {
    MemberEvidence running = onHost("b", EtcdOnHost.Etcd.RUNS);
    List<MemberEvidence> oneRuns =
        List.of(survivor(), running, lost("c"), lost("d"), lost("e"), lost("f"));
    List<MemberEvidence> allDown = List.of(survivor(), lost("b"), lost("c"));

    assertThat(QuorumDecision.refusals(oneRuns, true)).isEmpty();
    assertThat(QuorumDecision.refusals(oneRuns, false))
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.QUORUM_UNKNOWN))
        .satisfies(r -> assertThat(r.found()).contains("does not know which members are voters"));
    assertThat(QuorumDecision.refusals(allDown, false)).isEmpty();
    assertThat(QuorumDecision.proof(allDown, false))
        .isEqualTo("2 of 2 other members are down; which of them are voters is unknown");
    assertThat(QuorumDecision.refusals(List.of(survivor()), false))
        .extracting(Refusal::code)
        .containsExactly(Code.QUORUM_IS_THERE);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, 0 of 1 voters lost; quorum is 1",
    "3, 2, 2 of 3 voters lost; quorum is 2",
    "5, 4, 4 of 5 voters lost; quorum is 3"
  })
  void proof_tellsTheArithmetic(int voters, int lost, String words) {
    List<MemberEvidence> members = new ArrayList<>(List.of(survivor()));
    for (int i = 1; i < voters; i++) {
      members.add(i <= lost ? lost("m" + i) : unmentioned("m" + i));
    }

    assertThat(QuorumDecision.proof(members, true)).isEqualTo(words.replace(';', ','));
  }

  private static List<MemberEvidence> others() {
    List<MemberEvidence> all = new ArrayList<>(shapes(Standing.VOUCHED_LOST));
    all.addAll(shapes(Standing.UNMENTIONED));
    return all;
  }

  private static List<MemberEvidence> shapes(Standing standing) {
    List<MemberEvidence> all = new ArrayList<>();
    for (EtcdMember.Role role : EtcdMember.Role.values()) {
      for (ClientAnswer client : ClientAnswer.values()) {
        for (PeerPort port : ports(standing)) {
          for (EtcdOnHost host : hosts(standing)) {
            EtcdMember member = member("m" + all.size(), role);
            all.add(new MemberEvidence(member, standing, client, port, host));
          }
        }
      }
    }
    return all;
  }

  private static List<PeerPort> ports(Standing standing) {
    return standing == Standing.SURVIVOR ? List.of(PeerPort.NOT_ASKED) : List.of(PeerPort.values());
  }

  private static List<EtcdOnHost> hosts(Standing standing) {
    return standing == Standing.SURVIVOR
        ? List.of(EtcdOnHost.NOT_GIVEN)
        : Stream.of(EtcdOnHost.Etcd.values()).map(etcd -> new EtcdOnHost(etcd, "")).toList();
  }

  static MemberEvidence survivor() {
    return seen("a", Standing.SURVIVOR, ClientAnswer.SEES_NO_LEADER, PeerPort.NOT_ASKED);
  }

  private static MemberEvidence onHost(String name, EtcdOnHost.Etcd etcd) {
    return silent(name, Standing.UNMENTIONED, new EtcdOnHost(etcd, ""));
  }

  private static MemberEvidence silent(String name, Standing standing, EtcdOnHost host) {
    return new MemberEvidence(
        member(name, EtcdMember.Role.VOTER), standing, ClientAnswer.SILENT, PeerPort.SILENT, host);
  }

  private static MemberEvidence former(String name, String id, Standing standing) {
    EtcdMember old = member(name, EtcdMember.Role.VOTER);
    return new MemberEvidence(
        new EtcdMember(id, name, old.peerUrls(), old.clientUrls(), EtcdMember.Role.LEARNER),
        standing,
        ClientAnswer.SILENT,
        PeerPort.SILENT,
        EtcdOnHost.NOT_GIVEN);
  }

  private static MemberEvidence lost(String name) {
    return seen(name, Standing.VOUCHED_LOST, ClientAnswer.SILENT, PeerPort.SILENT);
  }

  private static MemberEvidence unmentioned(String name) {
    return seen(name, Standing.UNMENTIONED, ClientAnswer.SILENT, PeerPort.SILENT);
  }

  private static MemberEvidence seen(
      String name, Standing standing, ClientAnswer client, PeerPort port) {
    return new MemberEvidence(
        member(name, EtcdMember.Role.VOTER), standing, client, port, EtcdOnHost.NOT_GIVEN);
  }

  public static EtcdMember member(String name, EtcdMember.Role role) {
    URI peer = URI.create("https://" + name + ".test:2380");
    URI client = URI.create("https://" + name + ".test:2379");
    return new EtcdMember("id-" + name, name, List.of(peer), List.of(client), role);
  }
}
